/** Writes the errors that the agent hides to a file, if the operator has asked for one. */
@NullMarked
package dev.usagetelemetry.debug;

import org.jspecify.annotations.NullMarked;
