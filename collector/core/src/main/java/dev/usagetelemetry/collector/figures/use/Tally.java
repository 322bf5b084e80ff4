package dev.usagetelemetry.collector.figures.use;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;

/**
 * Describes a field that counts by token (a word from a fixed list), for figures.json and the page.
 *
 * @param field the field's key in a message
 * @param chart the id of the field's chart, which does not exist if too few nodes report the field
 * @param unused the tokens that certainly nobody has reported; the chart has the tokens in use
 * @param unknown the tokens of which it is not known whether anybody uses them
 */
public record Tally(
    String field, String chart, List<String> unused, @JsonIgnore List<String> unknown) {}
