/** The fields of a product's messages, read from the JSON Schema that {@code dictionary} writes. */
@NullMarked
package dev.usagetelemetry.collector.schema;

import org.jspecify.annotations.NullMarked;
