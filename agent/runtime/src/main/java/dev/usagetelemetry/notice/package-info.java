/**
 * Tells an operator of a newer release, the end of support, and advisories. These notices are the
 * only input from the network, and they lead to nothing but log lines in the agent's own words.
 */
@NullMarked
package dev.usagetelemetry.notice;

import org.jspecify.annotations.NullMarked;
