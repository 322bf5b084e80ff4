/** Can we remove it? */
@NullMarked
package dev.usagetelemetry.collector.figures.deprecations;

import org.jspecify.annotations.NullMarked;
