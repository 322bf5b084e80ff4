/**
 * Who is counted. {@link dev.usagetelemetry.collector.population.Messages} gives each message its
 * installation, and {@link dev.usagetelemetry.collector.population.ActiveInstallations} picks those
 * of the last 7 days. Every figure and {@code query} read these two views.
 */
@NullMarked
package dev.usagetelemetry.collector.population;

import org.jspecify.annotations.NullMarked;
