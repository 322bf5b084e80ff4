package dev.usagetelemetry.it.assertion;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.usagetelemetry.it.artifact.ServerFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Fields that only the oldest or only the newest version of a server has: lines of {@code VERSION:
 * field, field} in {@code servers/ID/differences.txt}, as {@code check} finds them. A missing file
 * counts as empty.
 */
public final class Differences {

  private static final Pattern ABSENT = Pattern.compile("absent in (\\S+): .*");

  private Differences() {}

  /** Reads the recorded differences. */
  public static List<String> of(String server) throws IOException {
    var file = file(server);
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  /** Records the differences. */
  public static void write(String server, List<String> differences) throws IOException {
    if (differences.isEmpty()) {
      Files.deleteIfExists(file(server));
    } else {
      Files.write(file(server), differences);
    }
  }

  /** Finds the differences in the output of {@code check --json}. */
  public static List<String> in(JsonNode findings) {
    return findings
        .valueStream()
        .filter(finding -> finding.at("/severity").asString().equals("DIFFERS"))
        // A field that only skips an operand is there.
        .filter(finding -> ABSENT.matcher(finding.at("/what").asString()).matches())
        .collect(
            groupingBy(
                finding -> ABSENT.matcher(finding.at("/what").asString()).replaceFirst("$1"),
                TreeMap::new,
                mapping(
                    finding -> finding.at("/where").asString().replaceFirst("^message\\.", ""),
                    toList())))
        .entrySet()
        .stream()
        .map(version -> version.getKey() + ": " + String.join(", ", version.getValue()))
        .toList();
  }

  private static Path file(String server) {
    return new ServerFolder(server).file("differences.txt");
  }
}
