/** OpenSearch as a store: a document for each message. */
@NullMarked
package dev.usagetelemetry.collector.opensearch;

import org.jspecify.annotations.NullMarked;
