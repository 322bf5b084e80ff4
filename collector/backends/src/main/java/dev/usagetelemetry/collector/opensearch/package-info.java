/** Stores messages in OpenSearch, with one document for each message, and reads them back. */
@NullMarked
package dev.usagetelemetry.collector.opensearch;

import org.jspecify.annotations.NullMarked;
