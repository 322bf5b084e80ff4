/** Reads the settings from agent arguments, system properties, environment and files. */
@NullMarked
package dev.usagetelemetry.settings;

import org.jspecify.annotations.NullMarked;
