/** Counts the calls of a server's hooked methods, and tracks peaks. */
@NullMarked
package dev.usagetelemetry.count;

import org.jspecify.annotations.NullMarked;
