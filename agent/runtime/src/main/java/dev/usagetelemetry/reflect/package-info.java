/**
 * Reads the fields and calls the methods of a server's objects without changing them, and compares
 * the results.
 */
@NullMarked
package dev.usagetelemetry.reflect;

import org.jspecify.annotations.NullMarked;
