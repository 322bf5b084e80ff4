package dev.usagetelemetry.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A line of a ledger file, as it was read.
 *
 * @param position the number of the line in its file, from 1
 * @param number the number of the entry, from 1; 0 for any other line
 * @param previousHash the hash of the previous line, as the entry states it; empty for any other
 *     line
 * @param hash empty for a line that the agent cannot have written
 * @param text the line, with bytes that are not UTF-8 replaced
 * @param isClosed whether it has a line end, which only the last line of a file may lack
 */
public record LedgerLine(
    long position,
    Kind kind,
    long number,
    String previousHash,
    String hash,
    String text,
    boolean isClosed) {

  public enum Kind {
    ENTRY(""),
    /** Only the start of an entry, as a power loss or a full disk leaves it. */
    CUT_SHORT("is not a complete entry"),
    /** A line that looks like an entry but is not valid UTF-8, which the agent never writes. */
    NOT_TEXT("is not UTF-8 text"),
    EMPTY("is empty"),
    WINDOWS_LINE_END("has a Windows line end (CR LF)"),
    BYTE_ORDER_MARK("begins with a byte order mark"),
    TOO_LONG("is longer than 2 MiB"),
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

  /** A file with more lines that are no entries is not a ledger, so a reader can stop there. */
  public static final int MAX_OTHER_LINES = 1000;

  /** Far more than the largest message needs. */
  private static final int MAX_BYTES = 2 * 1024 * 1024;

  private static final String ENTRY_PREFIX = "{\"n\":";

  private static final Pattern ENTRY =
      Pattern.compile("\\{\"n\":([0-9]{1,18}),[^\r]*\"before\":\"([0-9a-f]{64})\"}");

  /** Passes on each line of a stream until {@code each} returns false. Holds only one line. */
  public static void read(InputStream in, Predicate<LedgerLine> each) throws IOException {
    var line = new ByteArrayOutputStream();
    var buffer = new byte[8192];
    var position = 1L;
    for (var length = in.read(buffer); length >= 0; length = in.read(buffer)) {
      var begin = 0;
      for (var i = 0; i <= length; i++) {
        if (i == length || buffer[i] == '\n') {
          line.write(buffer, begin, Math.min(i - begin, MAX_BYTES - line.size()));
          begin = i + 1;
          if (i < length) {
            if (!each.test(of(position++, line.toByteArray(), true))) {
              return;
            }
            line.reset();
          }
        }
      }
    }
    if (line.size() > 0) {
      var unused = each.test(of(position, line.toByteArray(), false));
    }
  }

  private static LedgerLine of(long position, byte[] bytes, boolean isClosed) {
    if (bytes.length == 0 || bytes.length == MAX_BYTES) {
      return new LedgerLine(
          position, bytes.length == 0 ? Kind.EMPTY : Kind.TOO_LONG, 0, "", "", "", isClosed);
    }
    var text = new String(bytes, UTF_8);
    var entry = ENTRY.matcher(text);
    if (!entry.matches()) {
      var kind = kindOfOther(text);
      var hash = kind == Kind.CUT_SHORT ? Entry.hash(bytes) : "";
      return new LedgerLine(position, kind, 0, "", hash, text, isClosed);
    }
    return new LedgerLine(
        position,
        Arrays.equals(bytes, text.getBytes(UTF_8)) ? Kind.ENTRY : Kind.NOT_TEXT,
        Long.parseLong(entry.group(1)),
        entry.group(2),
        Entry.hash(bytes),
        text,
        isClosed);
  }

  private static Kind kindOfOther(String text) {
    var written = withoutZeros(text);
    if (text.startsWith("\uFEFF" + ENTRY_PREFIX)) {
      return Kind.BYTE_ORDER_MARK;
    } else if (!written.startsWith(ENTRY_PREFIX) && !ENTRY_PREFIX.startsWith(written)) {
      return Kind.FOREIGN;
    } else if (text.endsWith("\r")) {
      return Kind.WINDOWS_LINE_END;
    }
    // JSON escapes control characters, so somebody else has written a line that has one.
    return written.chars().anyMatch(character -> character < ' ') ? Kind.FOREIGN : Kind.CUT_SHORT;
  }

  /**
   * Returns whether this truncated line can be the start of the entry with this number. The entry
   * after a truncated line reuses its number.
   */
  boolean canStartEntry(long next) {
    var begin = ENTRY_PREFIX + next + ",\"time\":\"";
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
