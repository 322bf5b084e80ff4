/** Who is who: which messages are of one node, and which nodes are of one installation. */
@NullMarked
package dev.usagetelemetry.collector.identity;

import org.jspecify.annotations.NullMarked;
