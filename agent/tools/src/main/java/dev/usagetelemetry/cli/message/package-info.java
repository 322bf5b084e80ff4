/**
 * The commands {@code receive} and {@code ledger}, which handle telemetry messages, and {@code
 * notices}, which fetches advisories.
 */
@NullMarked
package dev.usagetelemetry.cli.message;

import org.jspecify.annotations.NullMarked;
