/** Stores the objects that hooks capture, and keeps them alive while their server runs. */
@NullMarked
package dev.usagetelemetry.capture;

import org.jspecify.annotations.NullMarked;
