/**
 * Keeps the ledger: a file that records every message, and in which a hash chain reveals changes.
 */
@NullMarked
package dev.usagetelemetry.ledger;

import org.jspecify.annotations.NullMarked;
