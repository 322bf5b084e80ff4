package dev.usagetelemetry.entry;

import java.io.UnsupportedEncodingException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Several files in one entry of the agent jar: the number of files, the name and length of each,
 * then their bytes. The classes for a server's start have their own pack; the others are packed by
 * folder, down to the third level.
 *
 * <p>Every JVM with the agent reads the jar's directory. With 4,270 entries, one for each class,
 * that took a sixth of the processor time of a trivial program. Packs also take a third less space,
 * and a start inflates two entries instead of 150.
 */
public final class Pack {

  /**
   * The name of the pack (a jar entry with many files) that holds the classes needed while a server
   * starts, each under its full path.
   */
  public static final String STARTUP = "start";

  /** The folder with a second copy of the classes that need Java 17, rewritten for older JVMs. */
  public static final String LOWERED = "java8/";

  public static final String LOWERED_STARTUP = LOWERED + STARTUP;

  private static final int LEVELS = 3;

  /**
   * Folders that go into one jar entry together with their subfolders, because their classes are
   * needed all at once, or only by commands or old JVMs.
   */
  private static final String[] SINGLE_PACK_FOLDERS = {
    "com/", "oshi/", "org/slf4j/", LOWERED + "dev/", LOWERED + "tools/"
  };

  private final byte[] content;

  /** The start and end offset in {@link #content} of each file, by the file's name. */
  private final Map<String, int[]> offsets;

  /**
   * Parses the pack's table of contents by hand: this runs interpreted while a server starts, and
   * {@code DataInputStream} checks each character.
   */
  @SuppressWarnings({"JdkObsolete", "StringCharset"}) // StandardCharsets would load more classes.
  Pack(byte[] content) throws UnsupportedEncodingException {
    this.content = content;
    int files = number(0);
    this.offsets = new HashMap<>(2 * files);
    int at = 4;
    int begin = 0;
    for (int i = 0; i < files; i++) {
      int length = ((content[at] & 0xFF) << 8) | (content[at + 1] & 0xFF);
      String name = new String(content, at + 2, length, "ISO-8859-1");
      at += 2 + length;
      int end = begin + number(at);
      at += 4;
      offsets.put(name, new int[] {begin, end});
      begin = end;
    }
    for (int[] place : offsets.values()) {
      place[0] += at;
      place[1] += at;
    }
  }

  private int number(int at) {
    return (content[at] << 24)
        | ((content[at + 1] & 0xFF) << 16)
        | ((content[at + 2] & 0xFF) << 8)
        | (content[at + 3] & 0xFF);
  }

  byte[] file(String name) {
    int[] place = offsets.get(name);
    return place == null ? null : Arrays.copyOfRange(content, place[0], place[1]);
  }

  /**
   * Returns the index of the slash in a path that ends the folder whose pack (a jar entry with many
   * files) holds the file; negative if the path has no folder.
   */
  public static int endOfFolder(String path) {
    for (String library : SINGLE_PACK_FOLDERS) {
      if (path.startsWith(library)) {
        return library.length() - 1;
      }
    }
    int end = path.indexOf('/');
    for (int level = 2; level <= LEVELS; level++) {
      int next = path.indexOf('/', end + 1);
      end = next < 0 ? end : next;
    }
    return end;
  }

  /**
   * Returns the name of the jar entry that bundles the files of a folder, or of {@link #STARTUP}.
   */
  public static String entryOf(String folder) {
    return "agent/".concat(folder.replace('/', '.')).concat(".pack");
  }
}
