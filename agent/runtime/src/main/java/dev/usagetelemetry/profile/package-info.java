/**
 * Reads profiles, which describe one server product each: identity, hooks and what to read. Uses no
 * server's classes.
 */
@NullMarked
package dev.usagetelemetry.profile;

import org.jspecify.annotations.NullMarked;
