/**
 * Turns what was read from the server and the machine into a message, which holds only typed values
 * and no free text.
 */
@NullMarked
package dev.usagetelemetry.report;

import org.jspecify.annotations.NullMarked;
