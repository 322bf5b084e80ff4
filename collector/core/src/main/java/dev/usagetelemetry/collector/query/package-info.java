/** SQL over the figures, and over the messages of one's own fleet. */
@NullMarked
package dev.usagetelemetry.collector.query;

import org.jspecify.annotations.NullMarked;
