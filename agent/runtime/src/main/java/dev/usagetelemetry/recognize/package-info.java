/**
 * Turns the calls of hooks into servers that have started, and picks the product that reports for
 * the JVM.
 */
@NullMarked
package dev.usagetelemetry.recognize;

import org.jspecify.annotations.NullMarked;
