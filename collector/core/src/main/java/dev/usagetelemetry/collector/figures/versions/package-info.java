/** Which versions do they run? */
@NullMarked
package dev.usagetelemetry.collector.figures.versions;

import org.jspecify.annotations.NullMarked;
