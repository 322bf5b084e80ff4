/**
 * Types that several packages share: hooks, expressions, profiles, endpoints, policies, string
 * formats.
 */
@NullMarked
package dev.usagetelemetry.model;

import org.jspecify.annotations.NullMarked;
