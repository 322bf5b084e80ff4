package dev.usagetelemetry.notice;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * The components and libraries whose makers publish no dates for the end of support. The agent and
 * the collector both compile this class, so that the log and the page agree.
 *
 * <p>The list is fixed, and not derived from a downloaded file: a file that has lost the lines of
 * Tomcat must not make every Tomcat look supported.
 */
@NullMarked
public final class UndatedParts {

  private static final List<String> IDS =
      List.of(
          "agroal",
          "grpc",
          "h2",
          "hikaricp",
          "jackson",
          "jgroups",
          "logback",
          "netty",
          "pekko-http",
          "snakeyaml",
          "undertow",
          "vertx");

  private UndatedParts() {}

  /**
   * Returns whether the maker of this component (by profile id) or library (by name) is known to
   * publish no dates for the end of support. Ignores case.
   */
  public static boolean contains(String idOrName) {
    return IDS.contains(idOrName.toLowerCase(Locale.ROOT));
  }
}
