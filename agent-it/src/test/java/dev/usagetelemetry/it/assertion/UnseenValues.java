package dev.usagetelemetry.it.assertion;

import dev.usagetelemetry.it.artifact.ServerFolder;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Values that no test of a server sees, for one reason: a line of {@code servers/ID/unseen.txt},
 * such as {@code cluster.nodeState=Joining,Leaving gossip=Joining: lasts only a moment}.
 */
public record UnseenValues(List<FieldValue> values, String reason) {

  /** The lines of a server; none if it has no such file. */
  public static List<UnseenValues> of(String server) throws IOException {
    var folder = new ServerFolder(server);
    return folder.has("unseen.txt")
        ? folder.lines("unseen.txt").stream().map(UnseenValues::parse).toList()
        : List.of();
  }

  static UnseenValues parse(String line) {
    var parts = line.split(": ", 2);
    if (parts.length < 2) {
      throw new IllegalArgumentException("no reason in: " + line);
    }
    var values = Arrays.stream(parts[0].split(" ", -1)).flatMap(UnseenValues::valuesIn);
    return new UnseenValues(values.toList(), parts[1]);
  }

  private static Stream<FieldValue> valuesIn(String word) {
    var parts = word.split("=", 2);
    return Arrays.stream(parts[1].split(",", -1)).map(value -> new FieldValue(parts[0], value));
  }
}
