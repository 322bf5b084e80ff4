package dev.usagetelemetry.collector.figures.use;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;

/**
 * A tally of tokens.
 *
 * @param field its key in a message
 * @param chart the id of its chart, which is missing if too few report the tally
 * @param unused the tokens that nobody has reported; the chart has those in use
 * @param unknown all others, for the page
 */
public record Tally(
    String field, String chart, List<String> unused, @JsonIgnore List<String> unknown) {}
