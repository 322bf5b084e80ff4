/**
 * Hides small groups of nodes, so that no figure shows one and no reader can compute one from two
 * figures. It knows nothing of estimates or charts.
 */
@NullMarked
package dev.usagetelemetry.collector.suppression;

import org.jspecify.annotations.NullMarked;
