/** The order of versions. The agent and the collector both compile this source. */
@NullMarked
package dev.usagetelemetry.version;

import org.jspecify.annotations.NullMarked;
