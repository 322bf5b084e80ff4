package dev.usagetelemetry.entry;

import java.io.UnsupportedEncodingException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Several files in one entry of the agent jar: the number of files, the name and length of each,
 * then their bytes. There is one pack for each folder down to the third level, where it includes
 * all deeper folders, and one for the classes that a server's start needs.
 *
 * <p>Every JVM of an image reads the jar's directory. With one entry for each class, it had 4,270
 * entries and took a sixth of the processor time of a JVM that prints a line. Packed classes also
 * take a third less space, and a start inflates two entries instead of 150.
 */
public final class Pack {

  /** The name of the pack for a server's start. Its files have their full path as name. */
  public static final String STARTUP = "start";

  /** The folder with a second copy of the classes that need Java 17, rewritten for older JVMs. */
  public static final String LOWERED = "java8/";

  public static final String LOWERED_STARTUP = LOWERED + STARTUP;

  private static final int LEVELS = 3;

  /**
   * Folders that are needed all at once, or only by commands or old JVMs, so that each is one pack.
   */
  private static final String[] WHOLE = {
    "com/", "oshi/", "org/slf4j/", LOWERED + "dev/", LOWERED + "tools/"
  };

  private final byte[] content;

  /** Where the bytes of a file begin and end. */
  private final Map<String, int[]> places;

  /**
   * Parses the names by hand: this runs interpreted during a start, and {@code DataInputStream}
   * checks each letter. The charset is a string for the same reason as in {@code HookIndex}.
   */
  @SuppressWarnings("StringCharset") // see above
  Pack(byte[] content) throws UnsupportedEncodingException {
    this.content = content;
    int files = number(0);
    this.places = new HashMap<>(2 * files);
    int at = 4;
    int begin = 0;
    for (int i = 0; i < files; i++) {
      int length = ((content[at] & 0xFF) << 8) | (content[at + 1] & 0xFF);
      String name = new String(content, at + 2, length, "ISO-8859-1");
      at += 2 + length;
      int end = begin + number(at);
      at += 4;
      places.put(name, new int[] {begin, end});
      begin = end;
    }
    for (int[] place : places.values()) {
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

  /** The file with this name, or null if there is none. */
  byte[] file(String name) {
    int[] place = places.get(name);
    return place == null ? null : Arrays.copyOfRange(content, place[0], place[1]);
  }

  /**
   * The index of the slash between the folder of a pack and the file's name in it; negative if the
   * file is in no folder.
   */
  public static int endOfFolder(String path) {
    for (String library : WHOLE) {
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

  /** The jar entry that holds the pack of a folder, or the pack for a start. */
  public static String entryOf(String folder) {
    return "agent/".concat(folder.replace('/', '.')).concat(".pack");
  }
}
