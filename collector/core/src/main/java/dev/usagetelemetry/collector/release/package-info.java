/** The versions that a vendor has released, and their order. */
@NullMarked
package dev.usagetelemetry.collector.release;

import org.jspecify.annotations.NullMarked;
