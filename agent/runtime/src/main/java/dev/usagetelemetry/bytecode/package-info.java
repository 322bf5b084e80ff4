/**
 * Distinguishes the methods that an author wrote from those that a compiler has generated. The
 * weaver and the command line both use this package, so that they cannot disagree on where a hook
 * goes.
 */
@NullMarked
package dev.usagetelemetry.bytecode;

import org.jspecify.annotations.NullMarked;
