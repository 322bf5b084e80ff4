/**
 * Hides small groups of installations, so that no figure shows such a group and no reader can
 * compute one from two figures. Only this package can create a {@link
 * dev.usagetelemetry.collector.suppression.Figure}. It knows nothing about estimates or charts.
 */
@NullMarked
package dev.usagetelemetry.collector.suppression;

import org.jspecify.annotations.NullMarked;
