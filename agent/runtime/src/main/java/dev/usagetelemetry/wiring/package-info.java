/** Sets up telemetry for a started server, from consent, disclosure, log, readings and schedule. */
@NullMarked
package dev.usagetelemetry.wiring;

import org.jspecify.annotations.NullMarked;
