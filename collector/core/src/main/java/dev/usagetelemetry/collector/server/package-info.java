/**
 * The HTTP server, which passes posted messages to the intake, and serves the page and other
 * documents.
 */
@NullMarked
package dev.usagetelemetry.collector.server;

import org.jspecify.annotations.NullMarked;
