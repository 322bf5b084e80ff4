/** Three-valued logic, for questions whose answer may be unknown. */
@NullMarked
package dev.usagetelemetry.collector.logic;

import org.jspecify.annotations.NullMarked;
