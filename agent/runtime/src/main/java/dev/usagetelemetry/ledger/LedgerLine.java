package dev.usagetelemetry.ledger;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of a ledger file, as it was read.
 *
 * @param number the number of the entry, from 1; 0 for a truncated or foreign line
 * @param previousHash the hash of the previous line, as the entry states it; empty for a truncated
 *     or foreign line
 * @param text the line, with bytes that are not UTF-8 replaced
 * @param isClosed whether it has a line end, which only the last line of a file may lack
 */
public record LedgerLine(
    Kind kind, long number, String previousHash, String hash, String text, boolean isClosed) {

  public enum Kind {
    ENTRY(""),
    /** Only the start of an entry, because the machine lost power or the disk was full. */
    CUT_SHORT("was cut short while it was written"),
    /** A line that looks like an entry but is not valid UTF-8, which the agent never writes. */
    NOT_TEXT("is not UTF-8 text"),
    /** A line that is neither an entry nor the start of an entry, so somebody else wrote it. */
    FOREIGN("is not a line of a ledger");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    /**
     * Returns what is wrong with a line of this kind, in words that follow "line N"; empty for an
     * entry.
     */
    public String words() {
      return words;
    }
  }

  private static final String ENTRY_PREFIX = "{\"n\":";

  private static final Pattern ENTRY =
      Pattern.compile("\\{\"n\":([0-9]{1,18}),.*\"before\":\"([0-9a-f]{64})\"}");

  private static LedgerLine of(byte[] bytes, boolean isClosed) {
    var hash = Entry.hash(bytes);
    var text = new String(bytes, UTF_8);
    // Decode as ISO-8859-1, one character for each byte, so that the pattern also matches invalid
    // UTF-8.
    var entry = ENTRY.matcher(new String(bytes, ISO_8859_1));
    if (!entry.matches()) {
      var kind = canStartEntry(bytes) ? Kind.CUT_SHORT : Kind.FOREIGN;
      return new LedgerLine(kind, 0, "", hash, text, isClosed);
    }
    return new LedgerLine(
        isText(bytes) ? Kind.ENTRY : Kind.NOT_TEXT,
        Long.parseLong(entry.group(1)),
        entry.group(2),
        hash,
        text,
        isClosed);
  }

  static long lastNumber(List<LedgerLine> lines) {
    var last = 0L;
    for (var line : lines) {
      last = line.kind() == Kind.ENTRY ? line.number() : last;
    }
    return last;
  }

  static List<LedgerLine> all(byte[] bytes) {
    var lines = new ArrayList<LedgerLine>();
    var begin = 0;
    for (var i = 0; i <= bytes.length; i++) {
      if (i == bytes.length ? begin < i : bytes[i] == '\n') {
        lines.add(of(Arrays.copyOfRange(bytes, begin, i), i < bytes.length));
        begin = i + 1;
      }
    }
    return lines;
  }

  private static boolean isText(byte[] bytes) {
    try {
      var unused = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return true;
    } catch (CharacterCodingException notUtf8) {
      return false;
    }
  }

  /** Returns whether these bytes can be the start of an entry, whatever its number. */
  static boolean canStartEntry(byte[] line) {
    var all = new String(line, ISO_8859_1);
    var written = withoutZeros(all);
    return !all.isEmpty()
        && (written.startsWith(ENTRY_PREFIX) || ENTRY_PREFIX.startsWith(written))
        // Reject raw control characters, since JSON escapes them: somebody else wrote such a line,
        // or gave it a Windows line end.
        && written.chars().noneMatch(character -> character < ' ');
  }

  static boolean canStartEntry(String text, long number) {
    var begin = ENTRY_PREFIX + number + ",\"time\":\"";
    var written = withoutZeros(text);
    return written.startsWith(begin) || begin.startsWith(written);
  }

  /**
   * Returns whether this line lacks its line end and is at least as long as the fixed prefix of a
   * ledger entry. A shorter fragment could begin any JSON file.
   */
  boolean isRecognizable() {
    return !isClosed && withoutZeros(text).length() >= ENTRY_PREFIX.length();
  }

  /**
   * Reclassifies a truncated line as {@code FOREIGN} (not written by the agent) unless it can be
   * the start of an entry with the next number. The entry after a truncated line reuses its number.
   */
  static void markForeignLines(List<LedgerLine> lines) {
    var next = 1 + lines.stream().mapToLong(LedgerLine::number).max().orElse(0);
    for (var i = lines.size() - 1; i >= 0; i--) {
      var line = lines.get(i);
      if (line.kind() == Kind.CUT_SHORT && !canStartEntry(line.text(), next)) {
        lines.set(
            i, new LedgerLine(Kind.FOREIGN, 0, "", line.hash(), line.text(), line.isClosed()));
      }
      next = line.number() > 0 ? line.number() : next;
    }
  }

  /**
   * Strips trailing zero bytes. After a power loss, a file may have its full length but zeros in
   * place of its last bytes.
   */
  private static String withoutZeros(String text) {
    var length = text.length();
    while (length > 0 && text.charAt(length - 1) == 0) {
      length--;
    }
    return text.substring(0, length);
  }
}
