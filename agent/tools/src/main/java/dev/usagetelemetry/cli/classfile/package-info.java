/**
 * Reads the types, members and method bodies of a server from its class files, without running any
 * of its code. The commands {@code check}, {@code init} and {@code members} share this package.
 */
@NullMarked
package dev.usagetelemetry.cli.classfile;

import org.jspecify.annotations.NullMarked;
