package dev.usagetelemetry.collector.figures.use;

import java.util.List;

/**
 * A tally of tokens.
 *
 * @param field its key in a message
 * @param chart the id of its chart, which is missing if too few report the tally
 * @param unused the tokens that nobody has reported; the chart has the others
 */
public record Tally(String field, String chart, List<String> unused) {}
