/** Connects consent, logging, reading, scheduling and sending for a server that has started. */
@NullMarked
package dev.usagetelemetry.wiring;

import org.jspecify.annotations.NullMarked;
