/** Answers questions from a command line that has attached to the JVM, by way of a file. */
@NullMarked
package dev.usagetelemetry.attach;

import org.jspecify.annotations.NullMarked;
