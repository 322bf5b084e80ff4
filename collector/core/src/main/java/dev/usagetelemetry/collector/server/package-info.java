/** The HTTP server: passes posts to the intake, and serves the page and other documents. */
@NullMarked
package dev.usagetelemetry.collector.server;

import org.jspecify.annotations.NullMarked;
