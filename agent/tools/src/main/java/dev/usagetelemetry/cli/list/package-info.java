/**
 * Expands the phrases {@code subtypes of ...} and {@code methods with ...} in a profile into fixed
 * lists, taken from the server's class files.
 */
@NullMarked
package dev.usagetelemetry.cli.list;

import org.jspecify.annotations.NullMarked;
