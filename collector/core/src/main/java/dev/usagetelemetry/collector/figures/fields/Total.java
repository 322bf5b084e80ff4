package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.suppression.Figure;
import org.jspecify.annotations.Nullable;

/**
 * The sum of a count, such as topics, over the nodes of the active installations.
 *
 * @param version the version, if the field is a tally by version; otherwise empty
 * @param atMost the upper bound of the sum, if agents have rounded their counts down
 * @param overInstallations the sum of each installation's mean, which is the true total if every
 *     node of a cluster reports the same things. Null if it equals {@code overNodes}, is hidden, or
 *     is unknown
 */
public record Total(
    String field,
    String version,
    Figure overNodes,
    @Nullable Figure atMost,
    @Nullable Figure overInstallations) {}
