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
 * The file beside a ledger with the ids of the sent messages, one per line. If it holds anything
 * else, it is somebody else's file or is damaged. Then nothing is written to it and nothing is
 * sent, since nobody knows what was sent before.
 */
final class SentMessages {

  /** In bytes: a million messages. */
  private static final int LONGEST = 64 * 1024 * 1024;

  private final Path file;
  private final Set<String> ids;
  private String missingNewline;

  private SentMessages(Path file, String text) {
    this.file = file;
    this.ids = new HashSet<>(text.lines().toList());
    // An editor may have removed the last line break.
    this.missingNewline = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
  }

  /**
   * Reads the file if it exists.
   *
   * @param ledger its newest file
   * @throws Command.Failed when it holds anything but message ids
   */
  static SentMessages of(Path ledger) {
    var file = ledger.resolveSibling(ledger.getFileName() + ".sent");
    try {
      var isThere = Presence.of(file.toFile()) != Presence.NOT_THERE;
      var sent = new SentMessages(file, isThere ? NamedFile.text(file.toFile(), LONGEST) : "");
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

  /** Call this before sending: a message whose id cannot be written would be sent twice. */
  void requireWritable() throws IOException {
    Files.writeString(file, "", CREATE, APPEND);
  }

  void add(String id) throws IOException {
    Files.writeString(file, missingNewline + id + "\n", CREATE, APPEND);
    missingNewline = "";
    ids.add(id);
  }
}
