/**
 * Decides who is counted. {@link dev.usagetelemetry.collector.population.Messages} assigns each
 * message to its installation, and {@link
 * dev.usagetelemetry.collector.population.ActiveInstallations} selects the installations of the
 * last 7 days. All figures and the command {@code query} read these two views.
 */
@NullMarked
package dev.usagetelemetry.collector.population;

import org.jspecify.annotations.NullMarked;
