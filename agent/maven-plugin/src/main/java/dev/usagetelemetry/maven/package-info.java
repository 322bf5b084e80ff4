/** The goals of the Maven plug-in. Each runs a command of the agent's jar. */
@NullMarked
package dev.usagetelemetry.maven;

import org.jspecify.annotations.NullMarked;
