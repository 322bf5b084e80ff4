package dev.usagetelemetry.ledger;

import java.io.IOException;

/**
 * Thrown if the file named as the ledger contains something else, or the host application uses it.
 * The file is left alone.
 */
public final class NotALedger extends IOException {

  NotALedger() {
    super("the file is not a ledger");
  }
}
