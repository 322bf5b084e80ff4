package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.ledger.LedgerFiles;
import dev.usagetelemetry.ledger.LedgerLine;
import dev.usagetelemetry.ledger.LedgerLine.Kind;
import dev.usagetelemetry.ledger.LedgerProof;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks a ledger and turns its lines into messages, in limited memory. It passes the messages on
 * in batches. A ledger as the agent writes it is one batch, even with all its rotated files.
 */
final class LedgerReader {

  /**
   * What the check of a ledger has found.
   *
   * @param problem the first reason why the ledger is not intact; empty if there is none
   * @param unreadable why the first line that is not an entry cannot be read; empty if all can
   * @param notedLine the position, from 1, of the line with the noted hash; 0 if there is none
   * @param messages how many messages the ledger has
   */
  record Findings(
      LedgerProof proof, String problem, String unreadable, long notedLine, long messages) {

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
          notedLine == 0
              ? "That cannot reveal a changed last line, a removed end or a rewritten file. For"
                  + " these, keep the last hash elsewhere, and pass it later as --last HASH."
              : "Line %s has the hash in --last, so no line up to it was changed. Later lines may"
                      .formatted(notedLine)
                  + " have been changed or removed.");
      return sentences;
    }

    List<String> cutShort() {
      return proof.cutShort().stream()
          .map(line -> "Line " + line + " " + Kind.CUT_SHORT.words() + ".")
          .toList();
    }
  }

  private static final int MAX_HELD_CHARACTERS = 12 * 1024 * 1024;
  private static final int MIN_LINE_LENGTH = 200;

  private final LedgerProof proof;
  private final @Nullable String notedHash;
  private final Consumer<List<LedgerMessage>> batches;
  private final Map<String, LedgerMessage> held = new LinkedHashMap<>();
  private long heldCharacters;
  private String previousId = "";
  private String unreadable = "";
  private String contradiction = "";
  private int unreadableLines;
  private long notedLine;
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
    newest.accept(reader.release(0));
    return new Findings(
        reader.proof, reader.problem(), reader.unreadable, reader.notedLine, reader.messages);
  }

  /** Takes the next line, and returns false once so many are unreadable that the rest is moot. */
  private boolean add(LedgerLine line) {
    var found = proof.follow(line);
    notedLine = !line.hash().isEmpty() && line.hash().equals(notedHash) ? proof.lines() : notedLine;
    var entry =
        line.kind() == Kind.ENTRY ? EntryShape.parse(line.text()) : Optional.<JsonNode>empty();
    if (entry.isEmpty() && line.kind() == Kind.ENTRY) {
      found = "line " + proof.lines() + " " + Kind.FOREIGN.words();
    }
    // The chain shows a change only at the next line, so the previous line's message is marked.
    var suspect = previousId;
    if (entry.isPresent()) {
      hold(LedgerMessage.of(entry.get(), line.text()));
    } else if (!found.isEmpty() && unreadableLines++ == 0) {
      unreadable = found;
    }
    var marked = held.get(suspect.isEmpty() ? previousId : suspect);
    if (marked != null && !found.isEmpty()) {
      held.put(marked.id(), marked.marked(found));
    }
    if (heldCharacters > MAX_HELD_CHARACTERS) {
      // Keep the newer half, since the outcomes of its messages may still follow.
      batches.accept(release(MAX_HELD_CHARACTERS / 2));
    }
    return unreadableLines < LedgerLine.MAX_OTHER_LINES;
  }

  private void hold(LedgerMessage next) {
    var first = held.get(next.id());
    var merged = first == null ? next : first.merge(next);
    heldCharacters += size(merged) - (first == null ? 0 : size(first));
    held.put(next.id(), merged);
    contradiction = contradiction.isEmpty() ? merged.problem() : contradiction;
    previousId = next.id();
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

  private String problem() {
    if (!proof.problem().isEmpty()) {
      return proof.problem();
    } else if (notedHash != null && notedLine == 0) {
      return "no line has the hash in --last: the end was cut off or the ledger was replaced";
    }
    return unreadable.isEmpty() ? contradiction : unreadable;
  }
}
