/** Reads the configuration and the beans of applications in frameworks such as Spring. */
@NullMarked
package dev.usagetelemetry.framework;

import org.jspecify.annotations.NullMarked;
