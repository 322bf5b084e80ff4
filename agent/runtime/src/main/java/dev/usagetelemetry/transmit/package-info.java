/** Sends messages to the endpoint. No other package opens a connection. */
@NullMarked
package dev.usagetelemetry.transmit;

import org.jspecify.annotations.NullMarked;
