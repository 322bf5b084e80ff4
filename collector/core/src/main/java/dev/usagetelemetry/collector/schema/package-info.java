/**
 * Models the fields of each product's messages, read from the JSON Schemas that the agent's command
 * {@code dictionary} writes.
 */
@NullMarked
package dev.usagetelemetry.collector.schema;

import org.jspecify.annotations.NullMarked;
