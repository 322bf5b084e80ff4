/**
 * Generates the documents that say what a product sends: the dictionary of fields, the JSON Schema,
 * the privacy documents, and the manifest for scanners.
 */
@NullMarked
package dev.usagetelemetry.cli.document;

import org.jspecify.annotations.NullMarked;
