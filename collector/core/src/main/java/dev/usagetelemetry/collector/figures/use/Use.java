package dev.usagetelemetry.collector.figures.use;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.usagetelemetry.collector.suppression.Figure;
import org.jspecify.annotations.Nullable;

/**
 * The figures of how much one feature is used. A number is null if it is hidden or unknown.
 *
 * @param among the unit of {@code users}: "installations" or "nodes"
 * @param users how many have used the feature in the last week
 * @param percentAtMost the upper end, if {@code percent} is the lower end of a range
 * @param perDay the estimated uses on the last finished day, by default without short-lived nodes
 * @param perDayAtMost the upper bound of these uses, if agents have rounded their counts down
 * @param fewerThan the number that {@code users} stays below, if they are too few
 * @param bound whether there may be more users, because ids have changed or are missing
 */
public record Use(
    String field,
    String among,
    @Nullable Figure users,
    @Nullable Figure percent,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure percentAtMost,
    @Nullable Figure perDay,
    @Nullable Figure perDayAtMost,
    @Nullable Figure fewerThan,
    @JsonIgnore Bound bound) {}
