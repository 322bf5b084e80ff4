/** Renders the figures as a web page. */
@NullMarked
package dev.usagetelemetry.collector.page;

import org.jspecify.annotations.NullMarked;
