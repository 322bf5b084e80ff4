package dev.usagetelemetry.cli.message;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.file.StreamedFile;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.ledger.DeliveryStatus;
import dev.usagetelemetry.ledger.LedgerLine;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.StringShape;
import dev.usagetelemetry.schedule.CycleOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What {@code ledger send} has done with some messages of a ledger, from two files next to it.
 * {@code LEDGER.sent} lists the ids of the delivered messages, one per line, and earlier releases
 * refuse anything else in it. {@code LEDGER.attempts} has a JSON line before and after each
 * request, so that a command that is killed leaves a trace.
 */
final class SentMessages {

  private static final String ATTEMPT_PREFIX = "{\"id\":\"";
  private static final int MAX_HELD_BYTES = 16 * 1024 * 1024;

  /** This is enough for 200,000 ids, and fits into a small heap. */
  private static final int MAX_BYTES_OF_IDS = 8 * 1024 * 1024;

  private static final int BYTES_OF_AN_ATTEMPT = 200;

  private final Path sentFile;
  private final Path attemptsFile;
  private final Set<String> wanted;
  private final Set<String> sent = new HashSet<>();

  /** For each message, the attempt that has come farthest at each endpoint. */
  private final Map<String, List<Attempt>> attempts = new HashMap<>();

  /** The files whose last line lacks its line end, as after an editor or a power loss. */
  private final Set<Path> unclosed = new HashSet<>();

  /** The last line that was read, if it was written before a request. */
  private @Nullable JsonNode begun;

  private long heldBytes;

  /**
   * Reads what was done with these messages. A missing file means that nothing was done yet.
   *
   * @param ledger the ledger's newest file
   * @throws Command.Failed if a file has other content, since it is then unknown what has left
   */
  SentMessages(Path ledger, List<LedgerMessage> messages) {
    sentFile = ledger.resolveSibling(ledger.getFileName() + ".sent");
    attemptsFile = ledger.resolveSibling(ledger.getFileName() + ".attempts");
    wanted = messages.stream().map(LedgerMessage::id).collect(Collectors.toSet());
    read(sentFile, this::readIds);
    read(attemptsFile, this::readAttempts);
    if (begun != null) {
      keep(begun);
    }
  }

  private interface Reader {
    void read() throws UnusableFile, IOException;
  }

  private static void read(Path file, Reader reader) {
    try {
      if (Presence.of(file.toFile()) != Presence.NOT_THERE) {
        reader.read();
      }
    } catch (UnusableFile unusable) {
      throw new Command.Failed("the file " + file + " " + unusable.problem(), unusable);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void readIds() throws UnusableFile {
    var text = NamedFile.text(sentFile.toFile(), MAX_BYTES_OF_IDS);
    if (!text.lines().allMatch(id -> id.isBlank() || StringShape.UUID.fits(id.strip()))) {
      throw new UnusableFile("contains something other than message ids");
    }
    text.lines().map(String::strip).filter(wanted::contains).forEach(sent::add);
    if (!text.isEmpty() && !text.endsWith("\n")) {
      unclosed.add(sentFile);
    }
  }

  private void readAttempts() throws UnusableFile, IOException {
    try (var in = StreamedFile.open(attemptsFile.toFile())) {
      LedgerLine.read(
          in,
          line -> {
            var text = line.text().replace("\uFEFF", "").trim();
            if (line.kind() == LedgerLine.Kind.TOO_LONG || !(text.isEmpty() || readAttempt(text))) {
              throw new Command.Failed(
                  "the file "
                      + attemptsFile
                      + " contains something other than attempts of ledger send");
            } else if (!line.isClosed()) {
              unclosed.add(attemptsFile);
            }
            return true;
          });
    }
  }

  private boolean readAttempt(String text) {
    var line = EntryShape.parse(text).orElse(null);
    if (line == null) {
      var mayBeCutShort = text.startsWith(ATTEMPT_PREFIX) || ATTEMPT_PREFIX.startsWith(text);
      return mayBeCutShort && !text.endsWith("}");
    }
    if (begun != null && !(line.has("outcome") && line.path("id").equals(begun.path("id")))) {
      keep(begun);
    }
    begun = line.has("outcome") ? null : line;
    if (begun == null) {
      keep(line);
    }
    return true;
  }

  private void keep(JsonNode line) {
    var id = line.path("id").asString();
    if (!wanted.contains(id)) {
      return;
    }
    var next =
        new Attempt(
            line.path("time").asString(),
            line.path("endpoint").asString(""),
            line.path("outcome").asString("unknown: the command ended first"),
            DeliveryStatus.parse(line.path("delivery").asString(""))
                .orElse(DeliveryStatus.POSSIBLY_LEFT));
    var known = attempts.computeIfAbsent(id, first -> new ArrayList<>(1));
    var same = known.stream().filter(each -> each.endpoint().equals(next.endpoint())).findAny();
    if (same.isEmpty() || same.get().status().compareTo(next.status()) <= 0) {
      same.ifPresent(known::remove);
      known.add(next);
      heldBytes += size(next) - same.map(SentMessages::size).orElse(0);
    }
    if (heldBytes > MAX_HELD_BYTES) {
      throw new Command.Failed("the file " + attemptsFile + " lists too many endpoints");
    }
  }

  private static int size(Attempt attempt) {
    return BYTES_OF_AN_ATTEMPT + attempt.endpoint().length() + attempt.outcome().length();
  }

  boolean has(LedgerMessage kept) {
    return sent.contains(kept.id());
  }

  /** Returns the attempt that has come farthest at each endpoint, the oldest first. */
  List<Attempt> attemptsOf(LedgerMessage kept) {
    var all = new ArrayList<>(attempts.getOrDefault(kept.id(), List.of()));
    if (has(kept) && all.stream().noneMatch(each -> each.status() == DeliveryStatus.DELIVERED)) {
      all.add(new Attempt("", "", "sent", DeliveryStatus.DELIVERED));
    }
    return all;
  }

  /** Returns how far the server and {@code ledger send} together have brought a message. */
  DeliveryStatus statusOf(LedgerMessage kept) {
    return attemptsOf(kept).stream()
        .map(Attempt::status)
        .reduce(kept.status(), BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /**
   * Records that a request begins. It fails if either file cannot be written, because a message
   * whose id cannot be recorded would be sent again.
   */
  void begin(LedgerMessage kept, Endpoint endpoint) throws IOException {
    Files.writeString(sentFile, "", CREATE, APPEND);
    append(attemptsFile, line(kept, endpoint).toString());
  }

  void end(LedgerMessage kept, Endpoint endpoint, CycleOutcome outcome) throws IOException {
    var status = DeliveryStatus.of(outcome);
    if (status == DeliveryStatus.DELIVERED) {
      append(sentFile, kept.id());
    }
    var line = line(kept, endpoint).put("outcome", outcome.toString());
    append(attemptsFile, line.put("delivery", status.toString()).toString());
  }

  private static ObjectNode line(LedgerMessage kept, Endpoint endpoint) {
    return JsonMapper.shared()
        .createObjectNode()
        .put("id", kept.id())
        .put("time", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
        .put("profile", kept.profile())
        .put("endpoint", endpoint.toString());
  }

  private void append(Path file, String line) throws IOException {
    Files.writeString(file, (unclosed.remove(file) ? "\n" : "") + line + "\n", CREATE, APPEND);
  }
}
