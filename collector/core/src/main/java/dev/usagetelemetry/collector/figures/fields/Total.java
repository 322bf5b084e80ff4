package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.suppression.Figure;
import org.jspecify.annotations.Nullable;

/**
 * The sum of a count over the nodes of the active installations.
 *
 * @param version of a tally by version; empty for a plain count
 * @param atMost if coarse messages have rounded their counts down
 * @param overInstallations the sum of each installation's mean: the total of things that every node
 *     of a cluster reports. Null if it is the same, hidden or unknown
 */
public record Total(
    String field,
    String version,
    Figure overNodes,
    @Nullable Figure atMost,
    @Nullable Figure overInstallations) {}
