/**
 * Works out which messages come from the same node, and which nodes belong to the same
 * installation.
 */
@NullMarked
package dev.usagetelemetry.collector.identity;

import org.jspecify.annotations.NullMarked;
