package dev.usagetelemetry.collector.schema;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a text file in any encoding that a user is likely to save. Most files are UTF-8, Notepad
 * adds a byte order mark, PowerShell's {@code >} writes UTF-16, and older editors on Windows write
 * Windows-1252.
 */
public final class TextFile {

  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
  private static final char BYTE_ORDER_MARK = '\ufeff';
  public static final int MAX_MIB = 16;

  private TextFile() {}

  public static String read(Path file) throws IOException {
    return of(bytes(file));
  }

  /** Decodes a file's bytes, and drops a byte order mark. */
  public static String of(byte[] bytes) {
    var text = decode(bytes);
    return text.isEmpty() || text.charAt(0) != BYTE_ORDER_MARK ? text : text.substring(1);
  }

  private static byte[] bytes(Path file) throws IOException {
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

  private static String decode(byte[] bytes) {
    if (bytes.length >= 2 && (isPair(bytes, 0xff, 0xfe) || bytes[1] == 0)) {
      return new String(bytes, UTF_16LE);
    } else if (bytes.length >= 2 && (isPair(bytes, 0xfe, 0xff) || bytes[0] == 0)) {
      return new String(bytes, UTF_16BE);
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException notUtf8) {
      return new String(bytes, WINDOWS_1252);
    }
  }

  private static boolean isPair(byte[] bytes, int first, int second) {
    return (bytes[0] & 0xff) == first && (bytes[1] & 0xff) == second;
  }
}
