/** Reads facts about the machine and the container that the server runs on, mostly with OSHI. */
@NullMarked
package dev.usagetelemetry.machine;

import org.jspecify.annotations.NullMarked;
