package dev.usagetelemetry.it.artifact;

import dev.usagetelemetry.it.process.Jdk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A server's version that is tested on JDKs before 17, from its {@code old-java.txt}.
 *
 * @param releases of those JDKs
 */
public record OldJava(String version, List<Integer> releases) {

  /** Empty for a server that needs Java 17, or is only tested there. */
  public static Optional<OldJava> of(String server) throws IOException {
    var folder = new ServerFolder(server);
    if (!folder.has("old-java.txt")) {
      return Optional.empty();
    }
    var words = folder.lines("old-java.txt").get(0).split(" ", -1);
    return Optional.of(
        new OldJava(words[0], Stream.of(words).skip(1).map(Integer::valueOf).toList()));
  }

  /** That version on each of its JDKs that this run tests. */
  public static List<Run> runs(String server) throws IOException {
    var old = of(server).orElseThrow();
    var chosen = List.of(System.getProperty("it.old-jdks").split(",", -1));
    var runs = new ArrayList<Run>();
    for (var release : old.releases()) {
      if (chosen.contains(release.toString())) {
        runs.add(new Run(old.version(), release, Jdk.required(release)));
      }
    }
    return runs;
  }
}
