package dev.usagetelemetry.cli.message;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.model.StringShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * The file {@code LEDGER.sent}, which lists the id of each message that {@code ledger send} has
 * sent, one per line. If it has any other content, nothing is sent, because it is then unknown what
 * was sent before.
 */
final class SentMessages {

  /** The largest file that is read, which is enough for a million ids. */
  private static final int MAX_FILE_BYTES = 64 * 1024 * 1024;

  private final Path file;
  private final Set<String> ids;
  private String missingNewline;

  private SentMessages(Path file, String text) {
    this.file = file;
    this.ids = new HashSet<>(text.lines().toList());
    // An editor may have removed the final line break, which the next id needs.
    this.missingNewline = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
  }

  /**
   * Reads the sent ids of a ledger. A missing file means that nothing was sent yet.
   *
   * @param ledger the ledger's newest file
   * @throws Command.Failed if the file has anything but message ids
   */
  static SentMessages of(Path ledger) {
    var file = ledger.resolveSibling(ledger.getFileName() + ".sent");
    try {
      var isThere = Presence.of(file.toFile()) != Presence.NOT_THERE;
      var sent =
          new SentMessages(file, isThere ? NamedFile.text(file.toFile(), MAX_FILE_BYTES) : "");
      if (!sent.ids.stream().allMatch(StringShape.UUID::fits)) {
        throw new UnusableFile("contains something other than message ids");
      }
      return sent;
    } catch (UnusableFile unusable) {
      throw new Command.Failed("the file " + file + " " + unusable.problem(), unusable);
    }
  }

  boolean has(String id) {
    return ids.contains(id);
  }

  /**
   * Fails if the file cannot be written. Call this before sending, because a message whose id
   * cannot be recorded would be sent again.
   */
  void requireWritable() throws IOException {
    Files.writeString(file, "", CREATE, APPEND);
  }

  void add(String id) throws IOException {
    Files.writeString(file, missingNewline + id + "\n", CREATE, APPEND);
    missingNewline = "";
    ids.add(id);
  }
}
