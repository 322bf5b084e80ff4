/** Answers the questions of a command line that has attached to the JVM, by writing to a file. */
@NullMarked
package dev.usagetelemetry.attach;

import org.jspecify.annotations.NullMarked;
