/**
 * Reads the class files of a server, without running any of them: its types, their members, and
 * what the methods do. {@code check}, {@code init} and {@code members} share it.
 */
@NullMarked
package dev.usagetelemetry.cli.classfile;

import org.jspecify.annotations.NullMarked;
