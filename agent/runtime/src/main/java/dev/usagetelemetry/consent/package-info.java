/** Decides whether messages may be sent, and says so to operators. */
@NullMarked
package dev.usagetelemetry.consent;

import org.jspecify.annotations.NullMarked;
