/** Reads lists of released versions with their support dates, and orders versions. */
@NullMarked
package dev.usagetelemetry.collector.release;

import org.jspecify.annotations.NullMarked;
