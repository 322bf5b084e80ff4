/** The web page with the figures. */
@NullMarked
package dev.usagetelemetry.collector.page;

import org.jspecify.annotations.NullMarked;
