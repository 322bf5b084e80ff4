/**
 * Writes the agent's lines to the server's log and the console, and finds out whether an operator
 * can read them there.
 */
@NullMarked
package dev.usagetelemetry.logging;

import org.jspecify.annotations.NullMarked;
