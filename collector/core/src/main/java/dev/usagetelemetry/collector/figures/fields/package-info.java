/** How are they set up? Divides the nodes by each field of their messages. */
@NullMarked
package dev.usagetelemetry.collector.figures.fields;

import org.jspecify.annotations.NullMarked;
