/** Decides when to report, on one daemon thread that is parked between cycles. */
@NullMarked
package dev.usagetelemetry.schedule;

import org.jspecify.annotations.NullMarked;
