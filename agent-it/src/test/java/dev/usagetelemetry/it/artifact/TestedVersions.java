package dev.usagetelemetry.it.artifact;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The tested versions of a server, from a text file, newest first. After a version, a line can have
 * another JDK to test it on.
 */
public final class TestedVersions {

  private TestedVersions() {}

  public static List<String> of(String server) throws IOException {
    return lines(server).stream().map(line -> line.split(" ", 2)[0]).toList();
  }

  /** The profile for unknown servers has none. */
  public static boolean exist(String server) {
    return new ServerFolder(server).has("versions.txt");
  }

  /** The feature release of another JDK to test a version on; usually empty. */
  static Optional<Integer> otherJdk(String server, String version) throws IOException {
    return lines(server).stream()
        .filter(line -> line.startsWith(version + " "))
        .map(line -> Integer.valueOf(line.substring(version.length() + 1)))
        .findFirst();
  }

  private static List<String> lines(String server) throws IOException {
    return new ServerFolder(server).lines("versions.txt");
  }

  /** The versions that this run tests: the newest, or all with {@code -Pall-versions}. */
  public static List<String> selectedForThisRun(String server) throws IOException {
    return Boolean.getBoolean("it.all-versions") ? of(server) : List.of(newest(server));
  }

  public static String oldest(String server) throws IOException {
    var all = of(server);
    return all.get(all.size() - 1);
  }

  public static String newest(String server) throws IOException {
    return of(server).get(0);
  }
}
