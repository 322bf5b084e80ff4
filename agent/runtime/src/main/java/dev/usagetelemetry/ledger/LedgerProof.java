package dev.usagetelemetry.ledger;

import dev.usagetelemetry.ledger.LedgerLine.Kind;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks, line by line, that a ledger's entries follow each other and that each has the hash of the
 * line before it. Nothing in the file proves its last line. Not thread-safe.
 */
public final class LedgerProof {

  /**
   * What is wrong with one line.
   *
   * @param line the line's name, such as "line 3"
   * @param words the rest of the sentence
   */
  public record Fault(String line, String words) {
    @Override
    public String toString() {
      return line + " " + words;
    }
  }

  private final boolean mayHaveLostOlder;
  private final Map<Long, String> cutShort = new LinkedHashMap<>();
  private long lines;
  private long first;
  private long number;
  private String last = Entry.NO_PREVIOUS_HASH;
  private String nameOfLast = "";
  private boolean followsFault;

  /**
   * Begins a check.
   *
   * @param mayHaveLostOlder whether rotation may have deleted the first entries
   */
  public LedgerProof(boolean mayHaveLostOlder) {
    this.mayHaveLostOlder = mayHaveLostOlder;
  }

  /** Checks the next line, and returns the fault that it shows in itself or in the line before. */
  public Optional<Fault> follow(LedgerLine line, String name) {
    lines++;
    Optional<Fault> found = Optional.empty();
    if (line.kind() == Kind.ENTRY) {
      found = checkEntry(line, name);
      first = first == 0 ? line.number() : first;
      number = line.number();
    } else if (line.kind() == Kind.CUT_SHORT && mayBeInterrupted(line)) {
      cutShort.put(lines, name);
    } else {
      followsFault = true;
      return fault(name, (line.kind() == Kind.CUT_SHORT ? Kind.FOREIGN : line.kind()).words());
    }
    followsFault = found.filter(fault -> fault.line().equals(name)).isPresent();
    last = line.hash();
    nameOfLast = name;
    return found;
  }

  private boolean mayBeInterrupted(LedgerLine line) {
    return cutShort.size() < LedgerLine.MAX_OTHER_LINES
        && ((first == 0 && mayHaveLostOlder) || line.canStartEntry(number + 1));
  }

  private Optional<Fault> checkEntry(LedgerLine line, String name) {
    if (line.number() == number + 1) {
      if (line.previousHash().equals(last)) {
        return Optional.empty();
      }
      return nameOfLast.isEmpty()
          ? fault(name, "has entry 1, but also the hash of an earlier line")
          : fault(nameOfLast, "does not match the hash that " + name + " has of it");
    } else if (followsFault || (first == 0 && mayHaveLostOlder)) {
      // The missing entry may be in the damaged line before this one, or rotation has deleted it.
      return Optional.empty();
    } else if (cutShort.containsKey(lines - 1)) {
      return fault(
          nameOfLast, Kind.CUT_SHORT.words() + ", and entry " + (number + 1) + " is missing");
    }
    var reason =
        first == 0
            ? "entry 1 is missing; rotation may have moved it to a file that is not here"
            : "follows entry " + number;
    return fault(name, "has entry " + line.number() + ", but " + reason);
  }

  private static Optional<Fault> fault(String line, String words) {
    return Optional.of(new Fault(line, words));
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

  /**
   * Returns the names of the truncated lines, by their position among the lines of all files, from
   * 1. The chain continues after them.
   */
  public Map<Long, String> cutShort() {
    return Collections.unmodifiableMap(cutShort);
  }
}
