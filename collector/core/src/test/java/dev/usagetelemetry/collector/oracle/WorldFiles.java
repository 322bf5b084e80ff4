package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Server.DAY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.StoredMessage;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Stores the messages of a world: through the intake, or far more cheaply as packed days. */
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
    columns.append(", components: 'MAP(VARCHAR, VARCHAR)', gossip: 'MAP(UUID, VARCHAR)'");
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

  /**
   * Reads and stores each message as the collector does, and every seventh twice, as after a lost
   * answer.
   */
  static void post(World world, DataFolder data, Products products) throws Exception {
    var reader = new MessageReader(products, new UnknownFields(new SimpleMeterRegistry()));
    try (var store = DayFiles.withoutExpiry(data, products)) {
      for (var day : world.days().entrySet()) {
        var stored = new ArrayList<StoredMessage>();
        for (var message :
            day.getValue().stream().flatMap(each -> each.asSent().stream()).toList()) {
          var body = json(message, world.hasIds()).getBytes(UTF_8);
          for (var attempt = stored.size() % 7 == 0 ? 2 : 1; attempt > 0; attempt--) {
            stored.add(reader.read("world", body));
          }
        }
        store.store(day.getKey(), stored);
      }
    }
  }

  private static String json(Message message, boolean hasIds) {
    var json = JsonMapper.shared().createObjectNode();
    for (var field : TYPES.keySet()) {
      var value = message.value(field);
      if (field.equals("uptime") || field.equals("countedFor")) {
        var time = Duration.ofSeconds(message.number(field));
        // No two processes have the same fraction of a second.
        value =
            (time.toDays() > 0 ? time.toDays() + "." : "")
                + "%02d:%02d:%02d.%07d"
                    .formatted(
                        time.toHoursPart(),
                        time.toMinutesPart(),
                        time.toSecondsPart(),
                        message.server().number() * 100L + message.time() % DAY / 900);
      }
      if (value != null && !field.startsWith("_")) {
        var keys = field.split("\\.", 2);
        (keys.length == 1 ? json : json.withObjectProperty(keys[0]))
            .putPOJO(keys[keys.length - 1], value);
      }
    }
    message
        .components()
        .forEach(each -> json.withObjectProperty(Component.FIELD).put(each.id, each.version));
    if (hasIds) {
      var cluster =
          json.putObject("cluster")
              .put("nodeId", id(message, message.server().number()).toString());
      message
          .gossip()
          .forEach(member ->
              json.withObjectProperty("gossip").put(id(message, member).toString(), "Alive"));
      if (message.gossip().isEmpty()) {
        cluster.put("clusterId", clusterId(message).toString());
      }
    }
    return json.toString();
  }

  /** A pseudonym is a UUID of version 8. Its order tells nothing about the node. */
  private static UUID id(Message message, long number) {
    return new UUID(
        (message.period() << 16) | 0x8000, Long.MIN_VALUE + number * 2_654_435_761L % (1L << 32));
  }

  private static UUID clusterId(Message message) {
    return id(message, 10_000_000L + message.server().cluster());
  }

  /** The name of a message without an id is a UUID of version 3. */
  private static String line(Message message, boolean hasIds) {
    var number = message.server().number();
    var line =
        new StringBuilder()
            .append(
                hasIds
                    ? id(message, number)
                    : new UUID((message.time() << 16) | 0x3000, Long.MIN_VALUE + number))
            .append(',')
            .append(hasIds && message.gossip().isEmpty() ? clusterId(message) : "");
    // A token that a tally lacks is stored as 0, also if the release does not know it.
    var noToken = message.value("commands.Never") == null ? "" : "0";
    TYPES
        .keySet()
        .forEach(field ->
            line.append(',')
                .append(
                    requireNonNullElse(
                        message.value(field), field.startsWith("commands.") ? noToken : "")));
    var components =
        message.components().stream()
            .map(each -> each.id + "=" + each.version)
            .collect(joining(", "));
    var gossip =
        message.gossip().stream()
            .map(member -> id(message, member) + "=Alive")
            .collect(joining(", "));
    return line + map(components) + map(gossip);
  }

  private static String map(String entries) {
    return entries.isEmpty() ? "," : ",\"{" + entries + "}\"";
  }
}
