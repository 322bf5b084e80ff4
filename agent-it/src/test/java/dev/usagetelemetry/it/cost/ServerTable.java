package dev.usagetelemetry.it.cost;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.GeneratedPart;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.host.RealServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;

/** The table of what the agent costs each server, from the row in each server's folder. */
public final class ServerTable {

  private static final String HEAD =
      """
      | server | version | nodes in its tests | classes | metaspace |
      |---|---|---|---|---|
      """;

  private static final String ROW = "footprint.txt";

  private ServerTable() {}

  static void add(RealServer server, int nodes, Footprint added) throws IOException {
    var row =
        String.format(
            Locale.ROOT,
            "| %s | %s | %+d | %+.1f MB |\n",
            server.version(),
            nodes,
            added.classes(),
            added.metaspaceKb() / 1024);
    System.out.print("| " + server.id() + " " + row);
    Files.writeString(new ServerFolder(server.id()).file(ROW), row);
  }

  /** A server that nobody has measured has no row. */
  public static String all() throws IOException {
    var table = new StringBuilder(HEAD);
    for (var folder : ServerFolder.all()) {
      if (folder.has(ROW)) {
        table
            .append("| ")
            .append(folder.id())
            .append(' ')
            .append(folder.lines(ROW).get(0))
            .append('\n');
      }
    }
    return table.toString();
  }

  /**
   * Puts the rows into the page on performance.
   *
   * @param unused none
   */
  public static void main(String[] unused) throws IOException {
    var page = Built.contributorsPages().resolve("performance.md");
    new GeneratedPart(page, "from each " + ROW).replace(all());
  }
}
