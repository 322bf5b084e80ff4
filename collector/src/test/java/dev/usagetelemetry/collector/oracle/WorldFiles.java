package dev.usagetelemetry.collector.oracle;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.store.DuckDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Writes the messages of a world as packed days, which is far cheaper than to post them. */
final class WorldFiles {

  private static final Map<String, String> TYPES = new TreeMap<>();

  static {
    Stream.of("version", "configuration.engine", "_service")
        .forEach(field -> TYPES.put(field, "VARCHAR"));
    Stream.of("configuration.insecure", "configuration.legacy")
        .forEach(field -> TYPES.put(field, "BOOLEAN"));
    Stream.of(
            "uptime",
            "countedFor",
            "_arrived",
            "configuration.clusterSize",
            "queues.count",
            "jobs.Running",
            "deliveries",
            "environment.javaVersion")
        .forEach(field -> TYPES.put(field, "BIGINT"));
    Stream.of("Daily", "Setup", "Monthly", "Quarterly", "Never")
        .forEach(token -> TYPES.put("commands." + token, "BIGINT"));
  }

  private WorldFiles() {}

  static void write(World world, Path folder) throws IOException, SQLException {
    var csv = Files.createDirectories(folder).resolve("messages.csv");
    try (var out = Files.newBufferedWriter(csv)) {
      for (var day : world.days().entrySet()) {
        for (var message : day.getValue()) {
          out.write(day.getKey() + "," + line(message, world.hasIds()) + "\n");
        }
      }
    }
    var columns = new StringBuilder("day: 'DATE', node: 'UUID', 'cluster.clusterId': 'UUID'");
    TYPES.forEach((field, type) -> columns.append(", '%s': '%s'".formatted(field, type)));
    columns.append(", components: 'MAP(VARCHAR, VARCHAR)'");
    try (var connection = DuckDb.inMemory(folder.resolveSibling(".spill"));
        var statement = connection.createStatement()) {
      statement.execute("SET threads = 1");
      statement.execute(
          "CREATE TABLE messages AS FROM read_csv(%s, auto_detect = false, header = false, columns = {%s})"
              .formatted(DuckDb.quoteLiteral(csv), columns));
      for (var day : world.days().keySet()) {
        statement.execute(
            "COPY (FROM messages WHERE day = DATE '%s') TO %s (ROW_GROUP_SIZE 4096, DICTIONARY_SIZE_LIMIT 0)"
                .formatted(day, DuckDb.quoteLiteral(folder.resolve(day + ".parquet"))));
      }
    }
    Files.delete(csv);
  }

  /** A pseudonym is a UUID of version 8, and the name of a message without one of version 3. */
  private static String line(Message message, boolean hasIds) {
    var server = message.server();
    var high = hasIds ? (message.period() << 16) | 0x8000 : (message.time() << 16) | 0x3000;
    var line =
        new StringBuilder()
            .append(new UUID(high, Long.MIN_VALUE + server.number()))
            .append(',')
            .append(hasIds ? new UUID(high, Long.MIN_VALUE + server.cluster()) : "");
    // A token that a tally lacks is stored as 0, also if the release does not know it.
    var noToken = message.value("commands.Never") == null ? "" : "0";
    TYPES
        .keySet()
        .forEach(
            field ->
                line.append(',')
                    .append(
                        requireNonNullElse(
                            message.value(field), field.startsWith("commands.") ? noToken : "")));
    var components =
        message.components().stream()
            .map(each -> each.id + "=" + each.version)
            .collect(joining(", "));
    return line + (components.isEmpty() ? "," : ",\"{" + components + "}\"");
  }
}
