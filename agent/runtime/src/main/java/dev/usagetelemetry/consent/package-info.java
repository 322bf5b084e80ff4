/** Decides whether messages may be sent, and words the disclosure that tells operators so. */
@NullMarked
package dev.usagetelemetry.consent;

import org.jspecify.annotations.NullMarked;
