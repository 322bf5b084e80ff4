/** The commands of the agent's jar, and the helpers that all of them share. */
@NullMarked
package dev.usagetelemetry.cli;

import org.jspecify.annotations.NullMarked;
