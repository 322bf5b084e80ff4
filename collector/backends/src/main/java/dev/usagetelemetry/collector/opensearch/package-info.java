/** OpenSearch as a store: a document for each node and day. */
@NullMarked
package dev.usagetelemetry.collector.opensearch;

import org.jspecify.annotations.NullMarked;
