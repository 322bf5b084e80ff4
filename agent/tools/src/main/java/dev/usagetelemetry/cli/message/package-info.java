/** Receives messages, and reads those that a ledger keeps. */
@NullMarked
package dev.usagetelemetry.cli.message;

import org.jspecify.annotations.NullMarked;
