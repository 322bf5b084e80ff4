/** Computes who runs a version with a known vulnerability or without support. */
@NullMarked
package dev.usagetelemetry.collector.figures.exposure;

import org.jspecify.annotations.NullMarked;
