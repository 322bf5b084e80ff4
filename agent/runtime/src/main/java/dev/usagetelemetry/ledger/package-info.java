/** A record of every message, in which a hash chain reveals changes. */
@NullMarked
package dev.usagetelemetry.ledger;

import org.jspecify.annotations.NullMarked;
