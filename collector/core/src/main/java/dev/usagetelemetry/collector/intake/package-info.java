/** Turns HTTP requests into validated messages that can be stored. */
@NullMarked
package dev.usagetelemetry.collector.intake;

import org.jspecify.annotations.NullMarked;
