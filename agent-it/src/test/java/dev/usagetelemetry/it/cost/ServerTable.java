package dev.usagetelemetry.it.cost;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Json;
import dev.usagetelemetry.it.host.RealServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/** Collects a table row from each server test, and prints the table when all are done. */
public final class ServerTable {

  private static final String HEAD =
      """
      | server | version | nodes | classes | metaspace | up after |
      |---|---|---|---|---|---|
      """;

  private ServerTable() {}

  static void add(RealServer server, int nodes, Footprint added, Duration upAfter)
      throws IOException {
    var row =
        String.format(
            Locale.ROOT,
            "| [%s](%s.md) | %s | %d | %+d | %+.1f MB | %.1f s |%n",
            product(server.id()),
            server.id(),
            server.version(),
            nodes,
            added.classes(),
            added.metaspaceKb() / 1024,
            upAfter.toMillis() / 1e3);
    System.out.print(row);
    Files.writeString(Files.createDirectories(rows()).resolve(server.id() + ".md"), row);
  }

  private static String product(String id) throws IOException {
    return Json.file(Built.profiles().resolve(id + ".json")).at("/product").asString();
  }

  private static Path rows() {
    return Built.target().resolve("server-table");
  }

  /**
   * Prints the rows so far.
   *
   * @param unused none
   */
  public static void main(String[] unused) throws IOException {
    System.out.print("\n" + HEAD);
    if (Files.exists(rows())) {
      try (var rows = Files.list(rows())) {
        for (var row : rows.sorted().toList()) {
          System.out.print(Files.readString(row));
        }
      }
    }
    System.out.println();
  }
}
