/** Evaluates a profile's expressions on the captured objects. */
@NullMarked
package dev.usagetelemetry.expression;

import org.jspecify.annotations.NullMarked;
