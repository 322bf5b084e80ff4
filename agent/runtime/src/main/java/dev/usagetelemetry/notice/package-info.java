/**
 * Tells an operator of a newer release, the end of support, and advisories. This is the only input
 * from the network, and it leads to nothing but lines in the agent's own words.
 */
@NullMarked
package dev.usagetelemetry.notice;

import org.jspecify.annotations.NullMarked;
