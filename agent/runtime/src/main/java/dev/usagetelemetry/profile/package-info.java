/**
 * Parses profiles, the JSON files that each describe one server product: its identity, its hooks
 * and the values to read. Uses no server's classes.
 */
@NullMarked
package dev.usagetelemetry.profile;

import org.jspecify.annotations.NullMarked;
