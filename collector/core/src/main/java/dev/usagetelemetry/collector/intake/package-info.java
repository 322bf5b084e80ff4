/** Turns requests into messages that may be stored. */
@NullMarked
package dev.usagetelemetry.collector.intake;

import org.jspecify.annotations.NullMarked;
