/**
 * Hides small groups of nodes, so that no figure shows one and no reader can compute one from two
 * figures. Only this package makes a {@link dev.usagetelemetry.collector.suppression.Figure}. It
 * knows nothing of estimates or charts.
 */
@NullMarked
package dev.usagetelemetry.collector.suppression;

import org.jspecify.annotations.NullMarked;
