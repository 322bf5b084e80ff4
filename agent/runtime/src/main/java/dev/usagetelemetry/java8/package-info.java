/**
 * All that differs before Java 17. The jar has a second copy of the runtime for those JVMs, which
 * the build rewrites for Java 8, and only that copy has this package. Elsewhere, write ordinary
 * Java 17: the build names each call that needs a {@link dev.usagetelemetry.java8.Backport}.
 *
 * <p>What a start calls has no lambdas here: the first one of a JVM is slow on Java 8.
 */
@NullMarked
package dev.usagetelemetry.java8;

import org.jspecify.annotations.NullMarked;
