package dev.usagetelemetry.it.cost;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.GeneratedPart;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.host.RealServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Collects a table row from each server test, and shows the table when all are done. */
public final class ServerTable {

  private static final String HEAD =
      """
      | server | version | nodes in its tests | classes | metaspace |
      |---|---|---|---|---|
      """;

  private ServerTable() {}

  static void add(RealServer server, int nodes, Footprint added) throws IOException {
    var row =
        String.format(
            Locale.ROOT,
            "| %s | %s | %d | %+d | %+.1f MB |%n",
            server.id(),
            server.version(),
            nodes,
            added.classes(),
            added.metaspaceKb() / 1024);
    System.out.print(row);
    Files.writeString(Files.createDirectories(rows()).resolve(server.id() + ".md"), row);
  }

  private static Path rows() {
    return Built.target().resolve("server-table");
  }

  /**
   * Prints the rows so far. If every server has one, puts them into the list of servers.
   *
   * @param unused none
   */
  public static void main(String[] unused) throws IOException {
    var table = new StringBuilder(HEAD);
    var isComplete = true;
    for (var id : Built.profileIds().stream().filter(TestedVersions::hasVersions).toList()) {
      var row = rows().resolve(id + ".md");
      isComplete &= Files.exists(row);
      table.append(Files.exists(row) ? Files.readString(row) : "");
    }
    System.out.println("\n" + table);
    if (isComplete) {
      var page = Built.documents().resolve("servers/README.md");
      new GeneratedPart(page, "written by mvn verify -Pfootprints").replace(table.toString());
    }
  }
}
