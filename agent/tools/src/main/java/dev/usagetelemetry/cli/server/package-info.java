/**
 * The commands that query or start a server's JVM: {@code status}, {@code explain}, {@code preview}
 * and {@code verify}.
 */
@NullMarked
package dev.usagetelemetry.cli.server;

import org.jspecify.annotations.NullMarked;
