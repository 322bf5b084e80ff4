/**
 * Reads the types, members and method bodies of a server from its class files, without running any
 * of its code.
 */
@NullMarked
package dev.usagetelemetry.cli.classfile;

import org.jspecify.annotations.NullMarked;
