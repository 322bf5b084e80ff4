/** What runs in the whole fleet, over all products? */
@NullMarked
package dev.usagetelemetry.collector.figures.inventory;

import org.jspecify.annotations.NullMarked;
