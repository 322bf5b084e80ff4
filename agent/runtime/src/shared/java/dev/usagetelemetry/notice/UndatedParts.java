package dev.usagetelemetry.notice;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * The libraries whose makers publish no dates for the end of support. The agent and the collector
 * both compile this class, so that they agree. The list is fixed, since a downloaded file that has
 * lost Tomcat's dates must not make every Tomcat look supported.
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
   * Returns whether the maker of this library is known to publish no dates for the end of support.
   * Ignores case.
   */
  public static boolean contains(String idOrName) {
    return IDS.contains(idOrName.toLowerCase(Locale.ROOT));
  }
}
