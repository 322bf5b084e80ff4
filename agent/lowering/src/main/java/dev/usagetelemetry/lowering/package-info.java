/**
 * The build step that rewrites the agent's class files from Java 17 to Java 8. These classes are
 * not in the agent's jar.
 */
@NullMarked
package dev.usagetelemetry.lowering;

import org.jspecify.annotations.NullMarked;
