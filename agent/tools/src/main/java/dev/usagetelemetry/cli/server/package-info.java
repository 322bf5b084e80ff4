/** Asks running servers about the agent in them, or starts servers to try it. */
@NullMarked
package dev.usagetelemetry.cli.server;

import org.jspecify.annotations.NullMarked;
