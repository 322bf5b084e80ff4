/** Reads the documents, and runs their commands. */
package dev.usagetelemetry.it.document;
