/** Computes how servers are set up, by dividing the nodes by each field of their messages. */
@NullMarked
package dev.usagetelemetry.collector.figures.fields;

import org.jspecify.annotations.NullMarked;
