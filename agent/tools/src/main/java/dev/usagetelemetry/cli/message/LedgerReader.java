package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.ledger.LedgerFiles;
import dev.usagetelemetry.ledger.LedgerLine;
import dev.usagetelemetry.ledger.LedgerLine.Kind;
import dev.usagetelemetry.ledger.LedgerProof;
import dev.usagetelemetry.ledger.LedgerProof.Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks a ledger and turns its lines into messages, in limited memory. It passes the messages on
 * in batches. A ledger as the agent writes it is one batch, even with all its rotated files.
 */
final class LedgerReader {

  /**
   * What the check of a ledger has found.
   *
   * @param problems what is wrong, with at most one fault for each line; empty if nothing is
   * @param mayBeIntact whether the only problem is a noted line that rotation may have deleted
   * @param hasUnreadable whether a line that is not truncated cannot be read as an entry
   * @param notedLine the name of the line with the noted hash; empty if there is none
   * @param messages how many messages the ledger has
   * @param outcomes the outcomes in the last batch whose message is deleted or unreadable
   */
  record Findings(
      LedgerProof proof,
      List<String> problems,
      boolean mayBeIntact,
      boolean hasUnreadable,
      String notedLine,
      long messages,
      List<LedgerMessage> outcomes) {

    /** Returns the first problem; empty if there is none. */
    String problem() {
      return problems.isEmpty() ? "" : problems.get(0);
    }

    /** Returns the words that follow "the ledger" if there is a problem. */
    String verdict() {
      return (mayBeIntact ? "cannot be verified: " : "is not intact: ")
          + String.join("; ", problems);
    }

    /** Returns sentences that say what the check of an intact ledger shows, and what it cannot. */
    List<String> checked() {
      var sentences = new ArrayList<String>();
      sentences.add(
          "%s %s, starting with number %s: each has the hash of the line before it."
              .formatted(proof.lines(), proof.lines() == 1 ? "line" : "lines", proof.first()));
      if (proof.first() > 1) {
        sentences.add(
            "Earlier lines were in older files, of which the agent keeps "
                + LedgerFiles.KEPT
                + ".");
      }
      sentences.add(
          notedLine.isEmpty()
              ? "That cannot reveal a changed last line, a removed end or a rewritten file. For"
                  + " these, keep the last hash elsewhere, and pass it later as --last HASH."
              : "The hash in --last is that of "
                  + notedLine
                  + ", so no line up to it was changed."
                  + " Later lines may have been changed or removed.");
      return sentences;
    }

    List<String> cutShort() {
      return proof.cutShort().values().stream()
          .map(line -> line + " " + Kind.CUT_SHORT.words())
          .toList();
    }
  }

  private static final int MAX_HELD_CHARACTERS = 12 * 1024 * 1024;
  private static final int MIN_LINE_LENGTH = 200;
  private static final int MAX_FAULTS = 20;

  private final LedgerProof proof;
  private final @Nullable String notedHash;
  private final Consumer<List<LedgerMessage>> batches;
  private final Map<String, LedgerMessage> held = new LinkedHashMap<>();
  private final Map<String, Fault> faults = new LinkedHashMap<>();
  private long heldCharacters;
  private String previousId = "";
  private int unreadableLines;
  private String notedLine = "";
  private long messages;

  private LedgerReader(
      LedgerProof proof, @Nullable String notedHash, Consumer<List<LedgerMessage>> batches) {
    this.proof = proof;
    this.notedHash = notedHash;
    this.batches = batches;
  }

  /**
   * Reads a whole ledger, and skips the lines that are not entries.
   *
   * @param notedHash the hash that one of the lines must have, or null
   * @param older is called with each batch of messages except the last, the oldest first
   * @param newest is called once, with the last batch
   */
  static Findings read(
      LedgerFiles files,
      @Nullable String notedHash,
      Consumer<List<LedgerMessage>> older,
      Consumer<List<LedgerMessage>> newest)
      throws IOException {
    var reader = new LedgerReader(new LedgerProof(files.mayHaveLostOlder()), notedHash, older);
    files.read(reader::add);
    var outcomes = reader.held.values().stream().filter(kept -> !kept.hasMessage()).toList();
    newest.accept(reader.release(0));
    return reader.findings(outcomes);
  }

  /** Takes the next line, and returns false once so many are unreadable that the rest is moot. */
  private boolean add(LedgerLine line, String name) {
    var found = proof.follow(line, name);
    found.ifPresent(this::note);
    // A line that does not match its hash shows only at the next line.
    found.filter(fault -> !fault.line().equals(name)).ifPresent(fault -> mark(previousId, fault));
    notedLine = line.hash().equals(notedHash) ? name : notedLine;
    previousId = "";
    if (line.kind() != Kind.ENTRY) {
      found.ifPresent(this::noteUnreadable);
    } else {
      EntryShape.parse(line.text())
          .ifPresentOrElse(
              entry -> hold(LedgerMessage.of(entry, line.text()), name),
              () -> noteUnreadable(new Fault(name, EntryShape.faultOf(line.text()))));
    }
    if (heldCharacters > MAX_HELD_CHARACTERS) {
      // Keep the newer half, since the outcomes of its messages may still follow.
      batches.accept(release(MAX_HELD_CHARACTERS / 2));
    }
    return unreadableLines < LedgerLine.MAX_OTHER_LINES;
  }

  private void note(Fault fault) {
    if (faults.size() <= MAX_FAULTS) {
      faults.putIfAbsent(fault.line(), fault);
    }
  }

  private void noteUnreadable(Fault fault) {
    note(fault);
    unreadableLines++;
  }

  private void mark(String id, Fault fault) {
    held.computeIfPresent(id, (same, kept) -> kept.marked(fault.toString()));
  }

  private void hold(LedgerMessage next, String line) {
    previousId = next.id();
    var first = held.get(next.id());
    var contradiction = first == null ? "" : first.contradiction(next);
    if (contradiction.isEmpty()) {
      var merged = first == null ? next : first.merge(next);
      heldCharacters += size(merged) - (first == null ? 0 : size(first));
      held.put(next.id(), merged);
    } else {
      var fault = new Fault(line, "contradicts message " + next.id() + ": " + contradiction);
      note(fault);
      mark(next.id(), fault);
    }
  }

  private static long size(LedgerMessage kept) {
    return (long) Math.max(kept.line().length(), MIN_LINE_LENGTH) + kept.outcome().length();
  }

  /** Removes and returns the oldest messages, until at most this many characters are held. */
  private List<LedgerMessage> release(long remaining) {
    var batch = new ArrayList<LedgerMessage>();
    for (var all = held.values().iterator(); heldCharacters > remaining; all.remove()) {
      var oldest = all.next();
      heldCharacters -= size(oldest);
      if (oldest.hasMessage()) {
        batch.add(oldest);
      }
    }
    messages += batch.size();
    return batch;
  }

  private Findings findings(List<LedgerMessage> outcomes) {
    var problems = new ArrayList<String>();
    faults.values().stream().limit(MAX_FAULTS).map(Fault::toString).forEach(problems::add);
    var lacksNoted = faults.isEmpty() && notedHash != null && notedLine.isEmpty();
    var mayBeRotated = lacksNoted && proof.first() > 1;
    if (faults.size() > MAX_FAULTS) {
      problems.add("further lines have faults too");
    } else if (faults.isEmpty() && proof.first() == 0) {
      problems.add("it has no complete line");
    } else if (lacksNoted) {
      problems.add(
          "no line has the hash in --last: "
              + (mayBeRotated ? "rotation has deleted that line, " : "")
              + "the end was cut off or the ledger was replaced");
    }
    return new Findings(
        proof, problems, mayBeRotated, unreadableLines > 0, notedLine, messages, outcomes);
  }
}
