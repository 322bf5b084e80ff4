/** Puts hooks into a server's classes while they load, and handles the calls of those hooks. */
@NullMarked
package dev.usagetelemetry.instrument;

import org.jspecify.annotations.NullMarked;
