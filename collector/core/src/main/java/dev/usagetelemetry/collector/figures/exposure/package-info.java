/** Who runs a version with a known vulnerability? */
@NullMarked
package dev.usagetelemetry.collector.figures.exposure;

import org.jspecify.annotations.NullMarked;
