/**
 * Tells the methods that an author wrote from what a compiler has made of them. The weaver and the
 * command line both ask here, so that they cannot disagree.
 */
@NullMarked
package dev.usagetelemetry.bytecode;

import org.jspecify.annotations.NullMarked;
