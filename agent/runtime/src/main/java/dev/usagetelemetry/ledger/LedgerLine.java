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
 * A line of a ledger as it stands in the file.
 *
 * @param kind the form of the line
 * @param number of the entry, from 1; 0 if this is not an entry
 * @param previousHash the hash of the line before, as the entry has it; empty if this is not an
 *     entry
 * @param hash of this line
 * @param text of this line; Java replaces bytes that are not UTF-8
 * @param isClosed whether it has a line end, which only the last line of a file may lack
 */
public record LedgerLine(
    Kind kind, long number, String previousHash, String hash, String text, boolean isClosed) {

  /** The form of a line. */
  public enum Kind {
    /** A complete entry. */
    ENTRY(""),
    /** The start of an entry: the machine lost power, or the disk was full. */
    CUT_SHORT("was cut short while it was written"),
    /** Bytes that the agent does not write. */
    NOT_TEXT("is not UTF-8 text"),
    /** Anything else. */
    FOREIGN("is not a line of a ledger");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    /** The fault of such a line, in words that follow its number; empty for an entry. */
    public String words() {
      return words;
    }
  }

  /** Every entry begins with this. */
  private static final String BEGIN = "{\"n\":";

  private static final Pattern ENTRY =
      Pattern.compile("\\{\"n\":([0-9]{1,18}),.*\"before\":\"([0-9a-f]{64})\"}");

  /** Parses the bytes of one line. */
  private static LedgerLine of(byte[] bytes, boolean isClosed) {
    var hash = Entry.hash(bytes);
    var text = new String(bytes, UTF_8);
    // One character for each byte, so that the pattern sees them as they are.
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

  /** The number of the last entry among lines; 0 if no line is an entry. */
  static long lastNumber(List<LedgerLine> lines) {
    var last = 0L;
    for (var line : lines) {
      last = line.kind() == Kind.ENTRY ? line.number() : last;
    }
    return last;
  }

  /** All lines in a part of a file, including a last one without a line end. */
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

  /** Whether these bytes can be the start of an entry, whatever its number. */
  static boolean canStartEntry(byte[] line) {
    var all = new String(line, ISO_8859_1);
    var written = withoutZeros(all);
    return !all.isEmpty()
        && (written.startsWith(BEGIN) || BEGIN.startsWith(written))
        // JSON escapes control characters: somebody else wrote this line, or gave it a Windows line
        // end.
        && written.chars().noneMatch(character -> character < ' ');
  }

  /** Whether a text can be the start of the entry with this number. */
  static boolean canStartEntry(String text, long number) {
    var begin = BEGIN + number + ",\"time\":\"";
    var written = withoutZeros(text);
    return written.startsWith(begin) || begin.startsWith(written);
  }

  /** Whether a line is long enough to tell an entry from other files that begin with a brace. */
  boolean isRecognizable() {
    return !isClosed && withoutZeros(text).length() >= BEGIN.length();
  }

  /**
   * Marks a broken line as foreign if its number does not fit the entry after it. A power loss or a
   * full disk can cut one line short before each restart, and the next entry reuses its number.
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

  /** After a power loss, a file may have its full length, but zeros in place of its last bytes. */
  private static String withoutZeros(String text) {
    var length = text.length();
    while (length > 0 && text.charAt(length - 1) == 0) {
      length--;
    }
    return text.substring(0, length);
  }
}
