package dev.usagetelemetry.ledger;

import dev.usagetelemetry.ledger.LedgerLine.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks, line by line, that a ledger's entries follow each other and that each has the hash of the
 * line before it. Nothing in the file proves its last line. Not thread-safe.
 */
public final class LedgerProof {

  private final boolean mayHaveLostOlder;
  private final List<Long> cutShort = new ArrayList<>();
  private long lines;
  private long first;
  private long number;
  private String last = Entry.NO_PREVIOUS_HASH;
  private String problem = "";

  /**
   * Begins a check.
   *
   * @param mayHaveLostOlder whether rotation may have deleted the first entries
   */
  public LedgerProof(boolean mayHaveLostOlder) {
    this.mayHaveLostOlder = mayHaveLostOlder;
  }

  /** Checks the next line, and returns what it shows to be wrong; empty if nothing. */
  public String follow(LedgerLine line) {
    lines++;
    var found = "";
    if (line.kind() == Kind.ENTRY) {
      found = first == 0 ? begin(line) : continueWith(line);
      number = line.number();
      last = line.hash();
    } else if (line.kind() == Kind.CUT_SHORT && mayBeInterrupted(line)) {
      cutShort.add(lines);
      last = line.hash();
    } else {
      var kind = line.kind() == Kind.CUT_SHORT ? Kind.FOREIGN : line.kind();
      found = "line " + lines + " " + kind.words();
    }
    problem = problem.isEmpty() ? found : problem;
    return found;
  }

  private boolean mayBeInterrupted(LedgerLine line) {
    return cutShort.size() < LedgerLine.MAX_OTHER_LINES
        && ((first == 0 && mayHaveLostOlder) || line.canStartEntry(number + 1));
  }

  private String begin(LedgerLine line) {
    first = line.number();
    if (first != 1) {
      return mayHaveLostOlder ? "" : "entry 1 is missing: the first entry has number " + first;
    }
    return line.previousHash().equals(last) ? "" : "entry 1 is not the start of a ledger";
  }

  private String continueWith(LedgerLine line) {
    if (line.number() != number + 1) {
      return "entry " + number + " is followed by entry " + line.number();
    }
    if (line.previousHash().equals(last)) {
      return "";
    }
    var changed = cutShort.contains(lines - 1) ? "line " + (lines - 1) : "entry " + number;
    return changed + " was changed after entry " + line.number() + " was written";
  }

  public long lines() {
    return lines;
  }

  /**
   * Returns the number of the first entry: more than 1 after rotation has deleted files, and 0 if
   * none was found.
   */
  public long first() {
    return first;
  }

  /** Returns the hash of the last line, to compare with a hash noted elsewhere. */
  public String last() {
    return last;
  }

  /** Returns the positions, from 1, of truncated lines. The chain continues after them. */
  public List<Long> cutShort() {
    return List.copyOf(cutShort);
  }

  /** Returns the first thing that is wrong; empty if nothing is. */
  public String problem() {
    return problem.isEmpty() && first == 0 ? "it has no complete line" : problem;
  }
}
