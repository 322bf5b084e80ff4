package dev.usagetelemetry.collector.figures.use;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.usagetelemetry.collector.suppression.Figure;
import org.jspecify.annotations.Nullable;

/**
 * How much a feature is used. A number is null if it is hidden or unknown.
 *
 * @param among what {@code users} and {@code percent} count: "installations", or "nodes" if
 *     messages do not tell which belong together
 * @param users how many use it at all
 * @param percentAtMost if {@code percent} is the lower end of a range
 * @param perDay uses on the last day, over the whole fleet
 * @param perDayAtMost if coarse messages have rounded their counts down
 * @param fewerThan in place of {@code users}
 */
public record Use(
    String field,
    String among,
    @Nullable Figure users,
    @Nullable Figure percent,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure percentAtMost,
    @Nullable Figure perDay,
    @Nullable Figure perDayAtMost,
    @Nullable Figure fewerThan) {}
