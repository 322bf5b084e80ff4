package dev.usagetelemetry.ledger;

import dev.usagetelemetry.ledger.LedgerLine.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a check that the lines of a ledger are complete and unchanged. The check stops at
 * the first problem.
 *
 * @param lines how many lines there are
 * @param first the number of the first entry; more than 1 after rotation has deleted files, 0 if
 *     none was found
 * @param last the hash of the last line that was followed, to compare with a hash noted elsewhere
 * @param cutShort the positions, from 1, of truncated lines; the chain continues after them
 * @param problem what is wrong; empty if nothing is
 */
public record LedgerProof(
    int lines, long first, String last, List<Integer> cutShort, String problem) {

  public LedgerProof {
    cutShort = List.copyOf(cutShort);
  }

  /**
   * Verifies the hash chain of a ledger's lines.
   *
   * @param mayHaveLostOlder whether rotation may have deleted the first entries
   */
  public static LedgerProof of(List<LedgerLine> lines, boolean mayHaveLostOlder) {
    var chain = new Chain(mayHaveLostOlder);
    var problem = "";
    for (var i = 0; i < lines.size() && problem.isEmpty(); i++) {
      problem = chain.follow(lines.get(i), i + 1);
    }
    if (problem.isEmpty() && chain.first == 0) {
      problem = "it has no complete line";
    }
    return new LedgerProof(lines.size(), chain.first, chain.before, chain.cutShort, problem);
  }

  private static final class Chain {
    private final boolean mayHaveLostOlder;
    private final List<Integer> cutShort = new ArrayList<>();
    private long first;
    private long number;
    private String before = Entry.NO_PREVIOUS_HASH;

    Chain(boolean mayHaveLostOlder) {
      this.mayHaveLostOlder = mayHaveLostOlder;
    }

    String follow(LedgerLine line, int position) {
      if (line.kind() == Kind.ENTRY) {
        var problem = first == 0 ? begin(line, position) : continueWith(line, position);
        number = line.number();
        before = line.hash();
        return problem;
      }
      if (line.kind() == Kind.CUT_SHORT) {
        cutShort.add(position);
        before = line.hash();
        return "";
      }
      return "line " + position + " " + line.kind().words();
    }

    private String begin(LedgerLine line, int position) {
      first = line.number();
      if (first != 1) {
        return mayHaveLostOlder ? "" : "entry 1 is missing: the first entry has number " + first;
      }
      var expected = position == 1 ? Entry.NO_PREVIOUS_HASH : before;
      return line.previousHash().equals(expected) ? "" : "entry 1 is not the start of a ledger";
    }

    private String continueWith(LedgerLine line, int position) {
      if (line.number() != number + 1) {
        return "entry " + number + " is followed by entry " + line.number();
      }
      if (line.previousHash().equals(before)) {
        return "";
      }
      return cutShort.contains(position - 1)
          ? "line " + (position - 1) + " was changed after entry " + line.number() + " was written"
          : "entry " + number + " was changed after entry " + line.number() + " was written";
    }
  }
}
