/**
 * The command {@code check}, which checks a profile against the class files of its server without
 * running the server.
 */
@NullMarked
package dev.usagetelemetry.cli.check;

import org.jspecify.annotations.NullMarked;
