/** The build step that rewrites class files of Java 17 for Java 8. None of it is in the jar. */
@NullMarked
package dev.usagetelemetry.lowering;

import org.jspecify.annotations.NullMarked;
