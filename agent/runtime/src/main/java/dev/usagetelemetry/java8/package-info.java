/**
 * Backports of what JVMs before Java 17 lack. The jar has a second copy of the runtime for those
 * JVMs, which the build rewrites for Java 8, and only that copy has this package. Elsewhere, write
 * ordinary Java 17: the build names each call that needs a {@link
 * dev.usagetelemetry.java8.Backport}.
 *
 * <p>Code here that runs during a server's start has no lambdas, since a JVM's first lambda is slow
 * on Java 8.
 */
@NullMarked
package dev.usagetelemetry.java8;

import org.jspecify.annotations.NullMarked;
