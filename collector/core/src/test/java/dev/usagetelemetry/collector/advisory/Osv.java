package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes records in OSV's format, and reads them as the collector does. */
public final class Osv {

  private Osv() {}

  /**
   * A record that names no package.
   *
   * @param events such as {@code introduced=0 fixed=1.2}
   */
  public static String record(String id, String severity, String events) {
    return about(id, severity, "", events);
  }

  /** The same about a package of Maven. */
  public static String about(String id, String severity, String name, String events) {
    return with(
        id,
        "\"database_specific\": {\"severity\": \"%s\"}".formatted(severity),
        affected(name, events));
  }

  /** A record with some more keys, and some packages. */
  public static String with(String id, String keys, String... affected) {
    return "{\"id\": \"%s\", %s \"affected\": [%s]}\n"
        .formatted(id, keys.isEmpty() ? "" : keys + ",", String.join(", ", affected));
  }

  /** The versions of a package of Maven, or of no package if the name is empty. */
  public static String affected(String name, String events) {
    var json =
        Stream.of(events.split(" +"))
            .map(event -> "{\"%s\"}".formatted(event.replace("=", "\": \"")))
            .collect(Collectors.joining(", "));
    var of = "\"package\": {\"ecosystem\": \"Maven\", \"name\": \"%s\"},".formatted(name);
    return "{%s \"ranges\": [{\"type\": \"ECOSYSTEM\", \"events\": [%s]}]}"
        .formatted(name.isEmpty() ? "" : of, json);
  }

  /** Records of so many unknown packages that a source with them is a whole export for Maven. */
  public static String restOfMaven() {
    return IntStream.range(0, 2_000)
        .mapToObj(at -> about("OTHER-" + at, "LOW", "com.example:other" + at, "introduced=0"))
        .collect(Collectors.joining());
  }

  public static Advisories read(
      String product, Path path, Products products, Consumer<String> warnings) throws IOException {
    var source = new Advisories.Source(product, path);
    return Advisories.in(
        List.of(source), products, Instant.parse("2026-11-27T00:00:00Z"), warnings);
  }

  /** Reads records whose packages tell whose they are. */
  public static Advisories export(Path path, Products products, Consumer<String> warnings)
      throws IOException {
    return read(null, path, products, warnings);
  }
}
