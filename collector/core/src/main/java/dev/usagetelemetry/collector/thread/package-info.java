/** Ends the process when a thread dies without which the collector cannot work. */
@NullMarked
package dev.usagetelemetry.collector.thread;

import org.jspecify.annotations.NullMarked;
