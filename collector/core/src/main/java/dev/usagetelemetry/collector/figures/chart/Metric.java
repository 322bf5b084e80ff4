package dev.usagetelemetry.collector.figures.chart;

/**
 * A gauge for Prometheus.
 *
 * @param name without the prefix that all have
 */
public record Metric(String name, String help) {}
