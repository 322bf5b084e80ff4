package dev.usagetelemetry.ledger;

import dev.usagetelemetry.ledger.LedgerLine.Kind;
import org.jspecify.annotations.Nullable;

/** What a writer must know of one ledger file in order to continue its hash chain. */
final class FileEnd {

  private long number;
  private @Nullable LedgerLine last;
  private boolean isLedger = true;
  private int otherLines;

  /** Takes the next line, and returns false if the rest cannot make the file a ledger. */
  boolean add(LedgerLine line) {
    if (line.kind() != Kind.CUT_SHORT) {
      isLedger = line.kind() == Kind.ENTRY;
      number = isLedger ? line.number() : number;
    } else if (number == 0) {
      isLedger = last == null && line.isRecognizable();
    }
    last = line;
    otherLines += line.kind() == Kind.ENTRY ? 0 : 1;
    return otherLines <= LedgerLine.MAX_OTHER_LINES;
  }

  /**
   * Returns whether the lines are those of a ledger file, which ends with an entry, perhaps
   * followed by truncated lines. A file without an entry must be empty or hold only the start of
   * one, since other files begin with a brace too.
   */
  boolean isLedger() {
    return isLedger && otherLines <= LedgerLine.MAX_OTHER_LINES;
  }

  /** Returns the number of the last entry; 0 if there is none. */
  long number() {
    return number;
  }

  @Nullable LedgerLine last() {
    return last;
  }
}
