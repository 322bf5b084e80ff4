/**
 * Distinguishes the methods that an author wrote from those that a compiler has generated, and
 * finds the values that a hook can read in them. The instrumentation and the command line share
 * this package, so that they agree on where a hook goes.
 */
@NullMarked
package dev.usagetelemetry.bytecode;

import org.jspecify.annotations.NullMarked;
