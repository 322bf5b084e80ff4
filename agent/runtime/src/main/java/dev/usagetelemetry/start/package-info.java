/** Starts the agent inside the isolated class loader. */
@NullMarked
package dev.usagetelemetry.start;

import org.jspecify.annotations.NullMarked;
