/**
 * Tells an operator of a newer release, the end of support, and security advisories. These notices
 * come from the network, so the agent only shows them, in its own words.
 */
@NullMarked
package dev.usagetelemetry.notice;

import org.jspecify.annotations.NullMarked;
