package dev.usagetelemetry.collector.suppression;

import org.jspecify.annotations.Nullable;

/**
 * How many of some nodes or installations have a property. Both figures are null if they are too
 * few: "fewer than 20".
 */
public record Proportion(@Nullable Figure count, @Nullable Figure percent) {}
