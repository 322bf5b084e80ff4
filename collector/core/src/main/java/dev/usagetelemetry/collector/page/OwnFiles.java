package dev.usagetelemetry.collector.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The record of the lists of fields and the notices that {@link Publication} has written into a
 * folder, each with a checksum. A file's content cannot tell who wrote it, because a vendor may
 * copy a list or write notices in the same format.
 */
final class OwnFiles {

  static final String RECORD = ".published-files";

  private static final Pattern LINE =
      Pattern.compile("(?m)^(\\S+) ((?:notices|what-we-collect)/[\\w.-]+)$");

  private OwnFiles() {}

  /** Returns the record of files, which are given as their text by their path in the folder. */
  static String record(Map<String, String> files) {
    return files.entrySet().stream()
        .map(file -> checksum(file.getValue().getBytes(UTF_8)) + " " + file.getKey() + "\n")
        .collect(Collectors.joining());
  }

  /** Returns the paths of the files that the last run wrote, unless they have changed since. */
  static List<String> in(Path folder) throws IOException {
    var own = new ArrayList<String>();
    var line = LINE.matcher(new String(read(folder.resolve(RECORD)), UTF_8));
    while (line.find()) {
      if (checksum(read(folder.resolve(line.group(2)))).equals(line.group(1))) {
        own.add(line.group(2));
      }
    }
    return own;
  }

  private static byte[] read(Path file) throws IOException {
    return Files.isRegularFile(file) && Files.isReadable(file)
        ? Files.readAllBytes(file)
        : new byte[0];
  }

  private static String checksum(byte[] content) {
    return UUID.nameUUIDFromBytes(content).toString();
  }
}
