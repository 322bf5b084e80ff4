/** The log of the server, and the console, in which operators read what the agent says. */
@NullMarked
package dev.usagetelemetry.logging;

import org.jspecify.annotations.NullMarked;
