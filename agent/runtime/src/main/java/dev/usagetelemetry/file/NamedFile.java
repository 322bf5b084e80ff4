package dev.usagetelemetry.file;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads a regular file that a setting names, up to a maximum size. Anything else is an {@link
 * UnusableFile}, above all a pipe or a device, which can block a reader forever. Whoever could swap
 * in a pipe after the check could also write anything into the file.
 *
 * <p>Uses {@code java.io} and few classes, because it may run in premain.
 */
public final class NamedFile {

  private static final char BYTE_ORDER_MARK = '\uFEFF';

  public static final String NO_LOCALE =
      "has characters in its path that the locale of this process lacks; set LANG=C.UTF-8";

  /** Opens the file, for a caller that cannot use {@code java.io}. */
  interface Opener {
    InputStream open() throws IOException;
  }

  private NamedFile() {}

  /**
   * Returns whether the JVM can encode a path for the operating system. On Linux without a locale,
   * the path has to be ASCII.
   */
  public static boolean canBeNamed(String path) {
    String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
    return File.separatorChar == '\\'
        || !Charset.isSupported(encoding)
        || Charset.forName(encoding).newEncoder().canEncode(path);
  }

  /**
   * Reads the whole file as UTF-8, or as UTF-16 if it begins with that byte order mark, as files
   * from PowerShell do. The result has no byte order mark.
   *
   * @throws UnusableFile also if the file is not valid text
   */
  public static String text(File file, int maxBytes) throws UnusableFile {
    return text(file, maxBytes, null);
  }

  /** Reads like {@link #text(File, int)}, but with this opener unless it is null. */
  static String text(File file, int maxBytes, @Nullable Opener opener) throws UnusableFile {
    ByteBuffer bytes = ByteBuffer.wrap(bytes(file, maxBytes, opener));
    try {
      boolean isUtf16 =
          bytes.remaining() > 1
              && (bytes.getShort(0) == (short) 0xfeff || bytes.getShort(0) == (short) 0xfffe);
      String text =
          (isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
              .newDecoder()
              .onMalformedInput(CodingErrorAction.REPORT)
              .onUnmappableCharacter(CodingErrorAction.REPORT)
              .decode(bytes)
              .toString();
      return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    } catch (CharacterCodingException notUtf8) {
      throw new UnusableFile("is not UTF-8 text");
    }
  }

  public static byte[] bytes(File file, int maxBytes) throws UnusableFile {
    return bytes(file, maxBytes, null);
  }

  private static byte[] bytes(File file, int maxBytes, @Nullable Opener opener)
      throws UnusableFile {
    long length = usableLength(file);
    if (length > maxBytes) {
      throw new UnusableFile("is larger than ".concat(size(maxBytes)));
    }
    if (length == 0) {
      // Do not open an empty file: files in /proc report a length of 0, and some block a reader
      // forever.
      return new byte[0];
    }
    try (var in = opener == null ? new FileInputStream(file) : opener.open()) {
      byte[] bytes = in.readNBytes((int) length);
      if (bytes.length < length || in.read() >= 0) {
        throw new UnusableFile("changed while it was read");
      }
      return bytes;
    } catch (UnusableFile problem) {
      throw problem;
    } catch (IOException unreadable) {
      throw new UnusableFile("cannot be read");
    }
  }

  public static byte[] firstBytes(File file, int maxBytes) throws UnusableFile {
    if (usableLength(file) == 0) {
      return new byte[0];
    }
    try (FileInputStream in = new FileInputStream(file)) {
      return in.readNBytes(maxBytes);
    } catch (IOException unreadable) {
      throw new UnusableFile("cannot be read");
    }
  }

  private static long usableLength(File file) throws UnusableFile {
    if (!file.isFile()) {
      throw new UnusableFile(kind(file));
    }
    if (!file.canRead()) {
      throw new UnusableFile("cannot be read by this user");
    }
    return file.length();
  }

  private static String kind(File notRegular) {
    if (notRegular.isDirectory()) {
      return "is a folder";
    } else if (!canBeNamed(notRegular.getPath())) {
      return NO_LOCALE;
    }
    Presence presence = Presence.of(notRegular);
    return presence == Presence.THERE ? "is not a regular file" : presence.description();
  }

  private static String size(int bytes) {
    int kib = bytes / 1024;
    return kib >= 1024 ? (kib / 1024) + " MiB" : kib + " KiB";
  }
}
