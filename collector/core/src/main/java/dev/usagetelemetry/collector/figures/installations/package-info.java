/** How many nodes and installations are there? */
@NullMarked
package dev.usagetelemetry.collector.figures.installations;

import org.jspecify.annotations.NullMarked;
