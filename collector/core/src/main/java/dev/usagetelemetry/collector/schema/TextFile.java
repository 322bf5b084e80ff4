package dev.usagetelemetry.collector.schema;

import static java.util.Objects.requireNonNullElse;
import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.input.BOMInputStream;
import tools.jackson.core.JacksonException;

/**
 * Reads a user's text file as UTF-8, or in the encoding of its byte order mark. Notepad can add
 * such a mark, and PowerShell's {@code >} writes UTF-16 with a mark.
 */
public final class TextFile {

  public static final int MAX_MIB = 16;

  /** The phrase that follows the name of a file in another encoding. */
  public static final String NOT_UTF_8 = " is not UTF-8 text: save it as UTF-8";

  private TextFile() {}

  /**
   * Returns a file's text without its byte order mark.
   *
   * @throws IOException with one line that names the file and the cause
   */
  public static String read(Path file) throws IOException {
    try {
      var text = decode(bytes(file), CodingErrorAction.REPORT);
      // UTF-16 without a mark can be valid UTF-8 too, in which every second character is NUL.
      if (text.contains("\0")) {
        throw new IOException(file + NOT_UTF_8);
      }
      return text;
    } catch (CharacterCodingException malformed) {
      throw new IOException(file + NOT_UTF_8, malformed);
    }
  }

  /** Decodes a file's bytes, with U+FFFD in place of each malformed sequence. */
  public static String decodeLeniently(byte[] bytes) throws IOException {
    return decode(bytes, CodingErrorAction.REPLACE);
  }

  /** Returns a file's bytes, and fails if there are more than {@link #MAX_MIB} MiB. */
  public static byte[] bytes(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a folder");
    }
    try (var in = Files.newInputStream(file)) {
      var bytes = in.readNBytes(MAX_MIB << 20);
      if (in.read() >= 0) {
        throw new IOException("%s is larger than %d MiB".formatted(file, MAX_MIB));
      }
      return bytes;
    }
  }

  /**
   * Returns whether Jackson has failed on bytes that are not UTF-8. It has no exception type for
   * that.
   */
  public static boolean isMalformedUtf8(JacksonException failure) {
    return String.valueOf(failure.getOriginalMessage()).startsWith("Invalid UTF-8");
  }

  private static String decode(byte[] bytes, CodingErrorAction ifMalformed) throws IOException {
    try (var in =
        BOMInputStream.builder()
            .setByteArray(bytes)
            .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE)
            .get()) {
      return Charset.forName(requireNonNullElse(in.getBOMCharsetName(), "UTF-8"))
          .newDecoder()
          .onMalformedInput(ifMalformed)
          .decode(ByteBuffer.wrap(in.readAllBytes()))
          .toString();
    }
  }
}
