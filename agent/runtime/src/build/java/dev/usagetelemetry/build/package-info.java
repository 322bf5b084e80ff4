/** Steps of the build that need the runtime's own classes. None of them is in the jar. */
@NullMarked
package dev.usagetelemetry.build;

import org.jspecify.annotations.NullMarked;
