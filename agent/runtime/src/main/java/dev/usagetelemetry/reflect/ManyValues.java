package dev.usagetelemetry.reflect;

import java.util.List;

/**
 * Several values, such as the result of {@code [*]}. Further steps of the expression apply to each
 * value, and absent results drop out.
 */
public record ManyValues(List<Object> items) {}
