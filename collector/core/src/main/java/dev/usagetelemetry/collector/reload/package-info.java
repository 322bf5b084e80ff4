/** Reads changed files again while the collector runs. */
@NullMarked
package dev.usagetelemetry.collector.reload;

import org.jspecify.annotations.NullMarked;
