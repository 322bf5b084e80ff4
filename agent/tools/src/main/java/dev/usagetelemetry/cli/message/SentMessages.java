package dev.usagetelemetry.cli.message;

import static dev.usagetelemetry.cli.message.Attempt.Sender.LEDGER_SEND;
import static dev.usagetelemetry.ledger.DeliveryStatus.DELIVERED;
import static dev.usagetelemetry.ledger.DeliveryStatus.POSSIBLY_LEFT;

import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.file.StreamedFile;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.ledger.DeliveryStatus;
import dev.usagetelemetry.ledger.LedgerLine;
import dev.usagetelemetry.model.StringShape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What {@code ledger send} has done with some messages of a ledger, from the {@link AttemptsFile}.
 * A ledger may also have {@code FILE.sent}, which lists the ids of delivered messages, one per
 * line. That file is read, but never written. A missing file means that nothing was done.
 */
final class SentMessages {

  private static final String ATTEMPT_PREFIX = "{\"id\":\"";
  private static final String ANY_ID = "00000000-0000-4000-8000-000000000000";

  /** This is enough for 200,000 ids, and fits into a small heap. */
  private static final int MAX_BYTES_OF_IDS = 8 * 1024 * 1024;

  /** The files outlive rotation, so they can name any number of messages. */
  private static final int MAX_DELETED = 10_000;

  private final Map<String, List<Attempt>> attempts = new HashMap<>();

  /** The newest messages that the two files name, but that the ledger no longer has. */
  private final Map<String, LedgerMessage> deleted = new LinkedHashMap<>();

  /** The lines of {@code FILE.sent}: ids, and the starts of ids that a full disk has cut. */
  private final Set<String> sent = new HashSet<>();

  private final List<String> cutShort = new ArrayList<>();
  private final boolean keepsOnlyDeliveries;
  private final boolean keepsDeleted;
  private boolean hasDroppedDeleted;
  private String problem = "";

  /**
   * Reads what was done with these messages.
   *
   * @param ledger the ledger's newest file
   * @param locked null unless this command sends. It then needs only the deliveries, so that failed
   *     attempts take no memory.
   * @param keepsDeleted true if these are all the ledger's messages, and the attempts of other
   *     messages are wanted too
   */
  SentMessages(
      Path ledger,
      List<LedgerMessage> messages,
      @Nullable AttemptsFile locked,
      boolean keepsDeleted) {
    this.keepsDeleted = keepsDeleted;
    keepsOnlyDeliveries = locked != null;
    messages.forEach(kept -> attempts.put(kept.id(), new ArrayList<>(0)));
    read(ledger.resolveSibling(ledger.getFileName() + ".sent"), this::readIds);
    read(AttemptsFile.beside(ledger), file -> readAttempts(file, locked));
  }

  private interface Reader {
    void read(Path file) throws IOException;
  }

  private void read(Path file, Reader reader) {
    try {
      if (Presence.of(file.toFile()) != Presence.NOT_THERE) {
        reader.read(file);
      }
    } catch (UnusableFile unusable) {
      problem = "the file " + file + " " + unusable.problem();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void readIds(Path file) throws UnusableFile {
    var lines = NamedFile.text(file.toFile(), MAX_BYTES_OF_IDS).lines().iterator();
    for (var position = 1; lines.hasNext(); position++) {
      // Unlike strip, trim also removes the zeros that a power loss leaves.
      var id = lines.next().trim();
      var rest = ANY_ID.substring(Math.min(id.length(), ANY_ID.length()));
      if (!StringShape.UUID.fits(id + rest)) {
        noteForeign(file, position, "message ids");
      } else if (rest.isEmpty() && tracks(id, "")) {
        sent.add(id);
      } else if (!id.isEmpty() && !rest.isEmpty()) {
        noteCut(file, position);
        sent.add(id);
      }
    }
  }

  private void readAttempts(Path file, @Nullable AttemptsFile locked) throws IOException {
    if (locked != null) {
      LedgerLine.read(locked.content(), line -> readAttempt(file, line));
      return;
    }
    try (var in = StreamedFile.open(file.toFile())) {
      LedgerLine.read(in, line -> readAttempt(file, line));
    }
  }

  private boolean readAttempt(Path file, LedgerLine line) {
    var text = line.text().replace("\uFEFF", "").trim();
    var parsed = EntryShape.parse(text);
    var isStart = text.startsWith(ATTEMPT_PREFIX) || ATTEMPT_PREFIX.startsWith(text);
    if (parsed.isPresent()) {
      keep(parsed.get());
    } else if (!isStart || text.endsWith("}") || line.kind() == LedgerLine.Kind.TOO_LONG) {
      noteForeign(file, line.position(), "attempts of ledger send");
      return false;
    } else if (!text.isEmpty()) {
      noteCut(file, line.position());
    }
    return true;
  }

  private void noteForeign(Path file, long position, String expected) {
    if (problem.isEmpty()) {
      problem =
          "line %s of %s contains something other than %s".formatted(position, file, expected);
    }
  }

  private void noteCut(Path file, long position) {
    if (cutShort.size() < LedgerLine.MAX_OTHER_LINES) {
      cutShort.add("line " + position + " of " + file.getFileName() + " is not complete");
    }
  }

  /** Returns whether this message's attempts are wanted, and makes room for them if so. */
  private boolean tracks(String id, String profile) {
    if (keepsDeleted && attempts.putIfAbsent(id, new ArrayList<>(0)) == null) {
      deleted.put(id, LedgerMessage.deleted(id, profile));
    }
    if (deleted.size() > MAX_DELETED) {
      var oldest = deleted.keySet().iterator().next();
      List.of(deleted.keySet(), attempts.keySet(), sent).forEach(ids -> ids.remove(oldest));
      hasDroppedDeleted = true;
    }
    return attempts.containsKey(id);
  }

  private void keep(JsonNode line) {
    var id = line.path("id").asString();
    var known = tracks(id, line.path("profile").asString().intern()) ? attempts.get(id) : null;
    var status = DeliveryStatus.parse(line.path("delivery").asString("")).orElse(POSSIBLY_LEFT);
    if (known == null || (keepsOnlyDeliveries && status != DELIVERED)) {
      return;
    }
    var time = line.path("time").asString();
    var begun = time;
    // Interning saves memory, since many attempts have the same texts.
    var endpoint = line.path("endpoint").asString("").intern();
    // An outcome replaces the line that was written before its request.
    for (var i = known.size() - 1; i >= 0 && line.has("outcome"); i--) {
      if (known.get(i).outcome().equals(Attempt.NO_OUTCOME)
          && known.get(i).endpoint().equals(endpoint)) {
        begun = known.remove(i).begun();
        break;
      }
    }
    known.add(
        new Attempt(
            LEDGER_SEND,
            begun,
            time,
            endpoint,
            line.path("outcome").asString(Attempt.NO_OUTCOME).intern(),
            status,
            "",
            EntryShape.texts(line, "sections"),
            EntryShape.texts(line, "headers")));
  }

  /** Returns every attempt to send a message, the server's first. */
  List<Attempt> attemptsOf(LedgerMessage kept) {
    var id = kept.id();
    var all = new ArrayList<>(attempts.getOrDefault(id, List.of()));
    if (sent.contains(id)) {
      if (all.stream().noneMatch(each -> each.status() == DELIVERED)) {
        all.add(Attempt.undated("sent", DELIVERED));
      }
    } else if (kept.mayBeSent()
        && all.stream().noneMatch(Attempt::mayHaveLeft)
        && IntStream.range(1, id.length()).anyMatch(end -> sent.contains(id.substring(0, end)))) {
      var outcome = "unknown: an incomplete id of a sent message begins like this message's id";
      all.add(Attempt.undated(outcome, POSSIBLY_LEFT));
    }
    kept.attemptOfServer().ifPresent(first -> all.add(0, first));
    return all;
  }

  /** Returns how far the server and {@code ledger send} together have brought a message. */
  DeliveryStatus statusOf(LedgerMessage kept) {
    return attemptsOf(kept).stream()
        .map(Attempt::status)
        .reduce(kept.status(), BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  Collection<LedgerMessage> deleted() {
    return deleted.values();
  }

  boolean hasDroppedDeleted() {
    return hasDroppedDeleted;
  }

  /** Returns a phrase for each truncated line in the two files. */
  List<String> cutShort() {
    return cutShort;
  }

  /** Returns why it is unknown what {@code ledger send} has sent; empty if that is known. */
  String problem() {
    return problem;
  }
}
