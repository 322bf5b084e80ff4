/** Turns readings and machine facts into a message. Only typed values get through its gate. */
@NullMarked
package dev.usagetelemetry.report;

import org.jspecify.annotations.NullMarked;
