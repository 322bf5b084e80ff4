package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Plays a random story of bad days against an intake, a real Kafka, a store with a folder and one
 * with a real OpenSearch. Both must end with exactly the acknowledged messages, less the deleted
 * ones. Each message has a bit of its own as its count of commits, so a sum shows what it is of.
 */
class BadDaysIT {

  private static final String RECEIPT_IN_THE_MANUAL = "5f2b1c1e-6a0f-4a57-9d43-0c8f5b1f7f10";

  private enum Event {
    REPEAT,
    RESTART_STORES,
    KILL_STORES,
    KILL_KAFKA,
    KILL_OPENSEARCH,
    OTHER_DAY,
    WILD_CLOCK,
    FULL_DISK,
    DELETE_RECEIPT,
    DELETE_VERSION,
    DELETE_DAY,
    BACKUP
  }

  private record Sent(int number, LocalDate day, int node, String service) {
    UUID id() {
      return new UUID(0x8000, Long.MIN_VALUE + node);
    }

    String version() {
      return "4.%s.0".formatted(node % 3);
    }

    UUID receipt() {
      return new UUID(0x4000, Long.MIN_VALUE + number);
    }

    String body() {
      return """
      {"version":"%s","uptime":"3.01:00:00.%07d","countedFor":"01:00:00.0000001","receipt":"%s",\
      "cluster":{"nodeId":"%s"},"transactions":{"Commit":%s},"environment":{"totalMemory":4096},\
      "requests":{"deprecatedVersion":%s}}\
      """
          .formatted(version(), number + 1, receipt(), id(), 1L << number, number % 5 == 0);
    }
  }

  @TempDir Path directory;

  private final List<Sent> expected = new ArrayList<>();

  /** Those since the backup, which the manual says to repeat. */
  private final List<String[]> deletions = new ArrayList<>();

  private final List<Event> story = new ArrayList<>();
  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
  private Random random;
  private Kafka kafka;
  private WholeOpenSearch search;
  private KafkaClients clients;
  private JavaProcess broker;
  private JavaProcess engine;
  private JavaProcess files;
  private JavaProcess documents;
  private CollectorJar intake;
  private Path folder;
  private String searchGroup = "search";
  private int daysAgo = 2;
  private int sent;

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void both_stores_have_exactly_what_was_acknowledged(long seed) throws Exception {
    random = new Random(seed);
    startAll();
    var events = new ArrayList<>(List.of(Event.values()));
    Collections.shuffle(events, random);
    for (var event : events) {
      send();
      send();
      story.add(event);
      happen(event);
    }
    check();

    replayInto(restoredOrNew(seed));
    check();

    deleteFrom(folder, "--product=kafka", "--field=environment.totalMemory");
    search.deleteAsDocumented("totalMemory", "totalMemory");
    startStores();
    send();
    awaitRead();
    stopStores();
    replayInto(directory.resolve("third"));
    assertThat(folder.resolve("deleted-fields.txt")).content().contains("environment.totalMemory");
    assertThat(search.documents().split("totalMemory", -1))
        .as("the five later messages")
        .hasSize(6);
  }

  @AfterEach
  void stopAll() throws Exception {
    while (!started.isEmpty()) {
      started.pop().close();
    }
  }

  private <T extends AutoCloseable> T started(T process) {
    started.push(process);
    return process;
  }

  private void startAll() throws Exception {
    var disk = Files.createDirectory(directory.resolve("disk"));
    run("mount", "-t", "tmpfs", "-o", "size=50m", "tmpfs", disk.toString());
    started.push(() -> run("umount", "--lazy", disk.toString()));
    folder = disk.resolve("messages");
    kafka = Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"));
    search = new WholeOpenSearch(directory.resolve("search"));
    engine = started(search.launch());
    broker = started(kafka.start(""));
    clients = started(new KafkaClients(kafka.bootstrap()));
    clients.createTopic("telemetry");
    search.prepare();
    // A killed member would hold its partitions for 45 seconds.
    Files.writeString(
        directory.resolve("client.properties"),
        "session.timeout.ms=6000\nheartbeat.interval.ms=1000");
    setClock("intake", -daysAgo);
    setClock("store", 0);
    intake =
        started(
            CollectorJar.listening(
                withClock("intake", "--port=0", "--per-address=0", "--own-fleet", "--to", topic()),
                directory));
    startStores();
  }

  private void startStores() throws IOException {
    var common = new String[] {"--from", topic(), "--command-config=client.properties"};
    files =
        started(withClock("store", "--group=files", "--data=" + folder).argument(common).start());
    documents =
        started(
            CollectorJar.command(
                    directory, "store", "--group=" + searchGroup, "--to", search.address())
                .argument(common)
                .start());
    List.of(files, documents).forEach(store -> store.awaitOnConsole("Reading "));
  }

  private void happen(Event event) throws Exception {
    switch (event) {
      case REPEAT -> post(expected.get(expected.size() - 2));
      case RESTART_STORES -> {
        stopStores();
        send();
        startStores();
      }
      case KILL_STORES -> {
        List.of(files, documents).forEach(JavaProcess::kill);
        send();
        startStores();
      }
      case KILL_KAFKA -> {
        broker.kill();
        files.awaitOnConsole("Kafka does not answer at");
        broker = started(kafka.start(""));
      }
      case KILL_OPENSEARCH -> {
        engine.kill();
        send();
        documents.awaitOnConsole("OpenSearch cannot be reached at");
        engine = started(search.launch());
      }
      case OTHER_DAY -> {
        // Forward, and back into a day that the store has packed by then.
        daysAgo--;
        setClock("intake", -daysAgo);
        send();
        awaitRead();
        stopStores();
        startStores();
        daysAgo++;
        setClock("intake", -daysAgo);
      }
      case WILD_CLOCK -> {
        awaitRead();
        stopStores();
        setClock("store", 400);
        startStores();
        files.awaitOnConsole("will be removed in an hour");
        send();
        setClock("store", -400);
        send();
        awaitRead();
        setClock("store", 0);
      }
      case FULL_DISK -> {
        awaitRead();
        stopStores();
        var disk = folder.getParent();
        var filler =
            Files.write(
                disk.resolve("filler"), new byte[(int) Files.getFileStore(disk).getUsableSpace()]);
        send();
        startStores();
        files.awaitOnConsole("Messages are waiting in Kafka: the disk of");
        Files.delete(filler);
      }
      case DELETE_RECEIPT -> {
        var only = send(100 + sent);
        delete(only::equals, "--receipt=" + only.receipt());
        search.deleteAsDocumented(RECEIPT_IN_THE_MANUAL, only.receipt().toString());
      }
      case DELETE_VERSION -> {
        send(1);
        delete(each -> each.version().equals("4.1.0"), "--product=kafka", "--version=4.1.0");
        search.deleteAsDocumented("9.9.9", "4.1.0");
      }
      case DELETE_DAY -> {
        setClock("intake", -3);
        var before = daysAgo;
        daysAgo = 3;
        var day = send().day();
        daysAgo = before;
        setClock("intake", -daysAgo);
        delete(each -> each.day().equals(day), "--day=" + day);
        search.deleteAsDocumented("2026-11-27", day.toString());
      }
      case BACKUP ->
          run(
              "sh",
              Built.documents().resolve("recipes/backup.sh").toString(),
              folder.toString(),
              directory.resolve("backup").toString());
    }
  }

  private void delete(Predicate<Sent> isSelected, String... options) throws Exception {
    awaitRead();
    deleteFrom(folder, options);
    if (story.contains(Event.BACKUP)) {
      deletions.add(options);
    }
    expected.removeIf(isSelected);
  }

  private void deleteFrom(Path data, String... options) throws IOException {
    CollectorJar.command(directory, "delete", "--yes", "--data=" + data)
        .argument(options)
        .succeed();
  }

  private Path restoredOrNew(long seed) throws IOException {
    var backup = directory.resolve("backup");
    if (seed % 2 == 0) {
      return directory.resolve("new");
    }
    for (var options : deletions) {
      deleteFrom(backup, options);
    }
    return backup;
  }

  /** The folder's disk is lost, and a new group reads the whole topic into OpenSearch again. */
  private void replayInto(Path other) throws Exception {
    folder = other;
    searchGroup += "-again";
    startStores();
    files.awaitOnConsole("that its group has read, and reads them now");
    // The group is already at the end, so only new messages show that the folder has got there.
    for (var node = 0; node < 4; node++) {
      send(200 + node);
    }
    awaitRead();
  }

  private void check() throws Exception {
    awaitRead();
    stopStores();
    var truth = new TreeMap<String, List<Sent>>();
    expected.forEach(each ->
        truth
            .computeIfAbsent(
                each.day() + " " + each.id() + " " + each.service(), none -> new ArrayList<>())
            .add(each));
    var sql =
        "SELECT concat_ws(' ', day, node, _service, \"transactions.Commit\", \"requests.deprecatedVersion\") FROM kafka";
    var rows =
        CollectorJar.command(directory, "query", "--own-fleet", "--csv", "--data=" + folder, sql)
            .succeed()
            .out();
    assertThat(rows.lines().skip(1).map(row -> row.replace("\"", "")))
        .as("after %s", story)
        .containsExactlyInAnyOrderElementsOf(
            truth.entrySet().stream()
                .map(row ->
                    "%s %s %s"
                        .formatted(
                            row.getKey(),
                            row.getValue().stream().mapToLong(each -> 1L << each.number()).sum(),
                            row.getValue().stream().anyMatch(each -> each.number() % 5 == 0)))
                .toList());

    var hits = JsonMapper.shared().readTree(search.documents()).at("/hits/hits");
    assertThat(
            hits.valueStream()
                .map(hit -> hit.at("/_source/message/receipt").asString(""))
                .filter(receipt -> !receipt.isEmpty()))
        .as("after %s", story)
        .containsExactlyInAnyOrderElementsOf(
            expected.stream().map(each -> each.receipt().toString()).toList());
    assertThat(figures("--from", search.address())).isEqualTo(figures("--data", folder.toString()));
  }

  private JsonNode figures(String... source) throws IOException {
    CollectorJar.command(directory, "publish", "--own-fleet", "--to=page")
        .argument(source)
        .succeed();
    return JsonMapper.shared().readTree(directory.resolve("page/figures.json"));
  }

  private Sent send() {
    return send(random.nextInt(4));
  }

  private Sent send(int node) {
    var message =
        new Sent(
            sent++,
            today.minusDays(daysAgo),
            node,
            node == 0 && random.nextBoolean() ? "copy" : "shop");
    post(message);
    expected.add(message);
    return message;
  }

  private void post(Sent message) {
    Wait.until(
        "an acknowledgment",
        () ->
            intake.post("kafka", message.body(), "Usage-Telemetry-Service", message.service())
                == 204);
  }

  private void awaitRead() {
    Wait.patiently("both stores at the end of the topic")
        .ignoreExceptions()
        .until(
            () -> clients.isRead("telemetry", "files") && clients.isRead("telemetry", searchGroup));
  }

  private void stopStores() {
    for (var store : List.of(files, documents)) {
      store.terminate();
      assertThat(store.awaitExit()).as(store.err()).isZero();
    }
  }

  private String topic() {
    return "kafka:" + kafka.bootstrap() + "/telemetry";
  }

  private JavaCommand withClock(String command, String... options) {
    return CollectorJar.command(directory, command)
        .argument(options)
        .variable("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1")
        .variable("FAKETIME_TIMESTAMP_FILE", directory.resolve(command + ".clock").toString())
        .variable("FAKETIME_CACHE_DURATION", "1")
        .variable("FAKETIME_DONT_FAKE_MONOTONIC", "1")
        .variable("FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  private void setClock(String command, int days) throws IOException {
    Files.move(
        Files.writeString(directory.resolve("next"), "%+dd".formatted(days)),
        directory.resolve(command + ".clock"),
        StandardCopyOption.ATOMIC_MOVE);
    // The library reads its file once a second, and nothing shows when it has.
    Wait.pause(Duration.ofMillis(2_100));
  }

  private void run(String... command) throws IOException {
    new JavaCommand(directory)
        .program(Path.of(command[0]), Arrays.copyOfRange(command, 1, command.length))
        .succeed();
  }
}
