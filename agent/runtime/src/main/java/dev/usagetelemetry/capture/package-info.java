/** Captures a server's objects and reads the values for reports from them. */
@NullMarked
package dev.usagetelemetry.capture;

import org.jspecify.annotations.NullMarked;
