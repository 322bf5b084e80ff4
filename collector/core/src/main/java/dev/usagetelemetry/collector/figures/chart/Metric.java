package dev.usagetelemetry.collector.figures.chart;

/**
 * The name and help text of a Prometheus gauge.
 *
 * @param name the name without the prefix that all metrics share
 */
public record Metric(String name, String help) {}
