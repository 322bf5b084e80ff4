/**
 * The commands that work with a server's JVM. {@code status}, {@code explain} and {@code preview
 * PID} query a running server, and {@code preview -- COMMAND} and {@code verify} start one.
 */
@NullMarked
package dev.usagetelemetry.cli.server;

import org.jspecify.annotations.NullMarked;
