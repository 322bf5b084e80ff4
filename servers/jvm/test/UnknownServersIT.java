package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Json;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Jdk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JVMs that no profile knows or follows. They all start together, since each needs a minute. */
@TestInstance(Lifecycle.PER_CLASS)
class UnknownServersIT {

  private static final String SETTING = "USAGE_TELEMETRY_UNKNOWN_SERVERS";

  private record Running(JavaProcess process, Receiver receiver) {}

  private final Map<String, Running> running = new HashMap<>();
  private final Map<String, Duration> startupTimes = new HashMap<>();
  private final List<JavaCommand> labeled = new ArrayList<>();
  private Path directory;
  private String classes;

  @BeforeAll
  void startAll(@TempDir Path directory) throws IOException {
    this.directory = directory;
    var java8 = Jdk.required(8);
    classes = ClientSources.compile(java8, ".", "jvm/Listener.java", directory).toString();
    var hazelcast = Artifacts.classPath("hazelcast-3", "com.hazelcast:hazelcast:3.12.13");
    ClientSources.compile(java8, hazelcast, "jvm/OldHazelcast.java", directory);
    var old = classes + File.pathSeparator + hazelcast;
    start("old", new JavaCommand(directory).on(java8).main(old, "planted.OldHazelcast"));
    start("without the setting", listener("http"));
    start("opted out", counted("http").variable("KAFKA_TELEMETRY_OPTOUT", "true"));
    for (var way : new String[] {"closed", "rmi", "socket", "asynchronous"}) {
      start(way, counted(way));
    }
    start("distribution", inDistribution(listener("http")));
    start("no port", inDistribution(listener("no")));
    start("java 8", counted("http").on(java8));
    start("worker", labeled(counted("no")));
    start("worker on java 8", labeled(counted("no").on(java8)));
    start("worker of a distribution", labeled(inDistribution(listener("no"))));
    start("worker that has closed a port", labeled(counted("closed")));
    start("labeled without the setting", labeled(listener("no")));
    start("labeled tool", labeled(tool("org.gradle", "BuildDaemon")));
    start("labeled tool of a product", labeled(tool("kafka.tools", "ConsoleConsumer")));
    start("label without a policy", counted("no").variable("OTEL_SERVICE_NAME", "shop"));
    start("bad setting", counted("no").variable("USAGE_TELEMETRY_IDS", "some"));
    // The last to start: when it reports, the others have had their minute.
    start("http", counted("http"));
    running.get("http").receiver().awaitAny();
  }

  @AfterAll
  void stopAll() {
    for (var each : running.values()) {
      each.process().close();
      each.receiver().close();
    }
  }

  private JavaCommand listener(String way) {
    return new JavaCommand(directory).option("-Xmx64m").main(classes, "planted.Listener", way);
  }

  private JavaCommand counted(String way) {
    return listener(way).variable(SETTING, "true");
  }

  private JavaCommand tool(String inPackage, String name) throws IOException {
    ClientSources.compile(Built.jdk(), ".", "jvm/" + name + ".java", directory);
    return new JavaCommand(directory)
        .option("-Xmx64m")
        .variable(SETTING, "true")
        .main(classes, inPackage + "." + name);
  }

  /** The policy gets its endpoint with the receiver. */
  private JavaCommand labeled(JavaCommand command) {
    labeled.add(command);
    return command;
  }

  /** Only this JVM sees the defaults. */
  private JavaCommand inDistribution(JavaCommand command) throws IOException {
    var folder = Files.createDirectories(directory.resolve("share/usage-telemetry"));
    Files.writeString(folder.resolve("defaults.properties"), "unknown-servers=true");
    var script = "mount --bind \"$0\" /usr/share && exec \"$@\"";
    return command.under("unshare", "--mount", "sh", "-c", script, folder.getParent().toString());
  }

  private String status(String name) throws IOException {
    return AgentTool.in(directory).run("status", running.get(name).process().pidOfJvm()).out();
  }

  private void start(String name, JavaCommand command) throws IOException {
    var receiver = new Receiver();
    if (labeled.contains(command)) {
      LabelingPolicy.apply(command, receiver, directory);
    }
    var begin = System.nanoTime();
    var process = command.agent(QuickSettings.reportingTo(receiver)).start();
    running.put(name, new Running(process, receiver));
    process.awaitOnConsole("It runs");
    startupTimes.put(name, Duration.ofNanos(System.nanoTime() - begin));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "socket", "asynchronous", "java 8", "distribution"})
  void a_jvm_that_has_listened_for_a_minute_reports_its_uptime_and_environment(String name)
      throws IOException {
    var jvm = running.get(name);
    var message = jvm.receiver().awaitAny();
    assertThat(message.propertyNames())
        .containsExactlyElementsOf(
            Json.file(new ServerFolder("jvm").file("expected/alone.json")).propertyNames());
    assertThat(message.at("/uptime").asString()).isGreaterThanOrEqualTo("00:01:00");
    assertThat(message.at("/environment/javaVersion").asInt())
        .isEqualTo(name.equals("java 8") ? 8 : Built.jdkFeatureRelease());
    PrintedSchema.of("jvm").assertValid(jvm.receiver().bodies());
    assertThat(OurLines.disclosures(jvm.process().console())).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "worker",
        "worker on java 8",
        "worker of a distribution",
        "worker that has closed a port"
      })
  void a_labeled_process_that_has_run_for_a_minute_reports_without_a_port(String name)
      throws IOException {
    var jvm = running.get(name);
    var message = jvm.receiver().awaitAny();

    // The minute counts from the JVM's start, but the uptime from the opening of a port, if any.
    var beforeThePort = name.endsWith("a port") ? startupTimes.get(name) : Duration.ZERO;
    var minute = LocalTime.parse("00:01:00");
    assertThat(LocalTime.parse(message.at("/uptime").asString()))
        .isBetween(minute.minus(beforeThePort), LocalTime.parse("00:01:59"));
    assertThat(jvm.receiver().headerFields()).contains("usage-telemetry-service: shop");
    assertThat(OurLines.disclosures(jvm.process().console())).isEqualTo(1);
    assertThat(OurLines.complaints(jvm.process().console())).isEmpty();
    assertThat(status(name)).contains("Java server", "shop");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "without the setting",
        "closed",
        "rmi",
        "no port",
        "labeled without the setting",
        "labeled tool",
        "labeled tool of a product",
        "label without a policy",
        "bad setting"
      })
  void the_others_print_and_send_nothing(String name) {
    var jvm = running.get(name);
    assertThat(jvm.process().isAlive()).isTrue();
    assertThat(OurLines.in(jvm.process().console())).isEmpty();
    assertThat(jvm.receiver().bodies()).isEmpty();
  }

  @Test
  void status_recommends_the_setting_only_where_it_is_missing() throws IOException {
    assertThat(status("without the setting")).contains(SETTING);
    assertThat(status("no port")).contains("listened on a port").doesNotContain(SETTING);
  }

  @Test
  void the_opt_out_of_any_known_product_counts() {
    var jvm = running.get("opted out");
    jvm.process()
        .awaitOnConsole(
            "not sent, since you have opted out by setting the environment variable KAFKA_");
    assertThat(jvm.receiver().bodies()).isEmpty();
  }

  @Test
  void a_version_that_its_profile_cannot_follow_gets_one_line_and_a_true_status()
      throws IOException {
    var jvm = running.get("old");
    var reason = "cannot follow this version of Hazelcast";
    jvm.process().awaitOnConsole(reason);
    assertThat(OurLines.in(jvm.process().console())).singleElement().asString().contains(reason);
    assertThat(status("old")).contains(reason).doesNotContain("still starting");
    assertThat(jvm.receiver().bodies()).isEmpty();
  }

  @Test
  void a_known_server_keeps_its_name_and_does_not_wait(@TempDir Path own) throws IOException {
    var tomcat = new EmbeddedServer(own);
    try (var receiver = new Receiver();
        var process = tomcat.start(tomcat.command(receiver).variable(SETTING, "true"))) {
      var message = receiver.awaitAny();
      assertThat(message.at("/version").asString()).startsWith(EmbeddedServer.VERSION);
      assertThat(message.at("/uptime").asString()).isLessThan("00:01:00");
      assertThat(message.has("components")).isFalse();
      assertThat(process.console()).contains("Apache Tomcat").doesNotContain("Java server");
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0", "'', 0"})
  void in_its_first_minute_a_jvm_that_never_listens_loads_three_classes_and_at_most_one_timer(
      String setting, int threads) throws IOException {
    var log = directory.resolve("classes-" + setting + ".log");
    var command = listener("no").variable(SETTING, setting).option("-Xlog:class+load:" + log);
    try (var process = command.agent("").start()) {
      process.awaitOnConsole("It runs");

      assertThat(process.tool("jcmd", process.pidOfJvm(), "Thread.print").lines())
          .filteredOn(line -> line.startsWith("\"usage-telemetry"))
          .hasSize(threads)
          .allMatch(line -> line.contains(" daemon "));
    }

    assertThat(Files.readAllLines(log))
        .filteredOn(line -> line.contains(" dev.usagetelemetry."))
        .filteredOn(line -> threads == 0 || !line.contains(".entry.WorkerTimer "))
        .hasSize(3);
  }
}
