/** Reloads changed files while the collector runs. */
@NullMarked
package dev.usagetelemetry.collector.reload;

import org.jspecify.annotations.NullMarked;
