package dev.usagetelemetry.it.server;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Conda;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.document.FleetGuide;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Twenty servers and four tools get the same variables, those of collector/docs/fleet.md. */
class FleetIT {

  /** Longer than a JVM has to listen before it counts as a server. */
  private static final Duration OVER_A_MINUTE = Duration.ofSeconds(70);

  /**
   * The agent leaves out a section that takes too long, and each server sends only one message
   * here. So the servers must not starve each other of processor time.
   */
  private static final int SERVERS_AT_ONCE =
      Math.min(5, Runtime.getRuntime().availableProcessors());

  @TempDir Path directory;

  private final ExecutorService waiting = Executors.newCachedThreadPool();
  private final ExecutorService working = Executors.newFixedThreadPool(SERVERS_AT_ONCE);
  private FleetGuide guide;
  private JavaProcess zooKeeper;

  @AfterEach
  void stop() {
    waiting.shutdownNow();
    working.shutdownNow();
    zooKeeper.close();
    guide.close();
  }

  @TestFactory
  List<DynamicTest> each_server_is_on_the_page_as_what_it_is_and_each_tool_is_silent()
      throws Exception {
    guide = new FleetGuide(directory);
    var old = ZooKeeper.alone(new Run("3.5.9", 11, Jdk.required(11)), folder());
    zooKeeper = guide.inImage(old.command()).keepingLedger().start();
    var first =
        new FleetMember(
            "ZooKeeper",
            11,
            (folder, jdk) -> old.command(),
            "zookeeper",
            FleetMember.insecure("3.5.9"));
    assertReported(first, zooKeeper);

    var tests = new ArrayList<DynamicTest>();
    var members = new ArrayList<>(FleetMember.all(old.address()));
    for (var member : members) {
      tests.add(test(member.name(), working, () -> runUntilItReports(member)));
    }
    tests.add(test("Gradle and its daemon", waiting, this::runGradle));
    tests.add(test("jshell", waiting, this::runJshell));
    tests.add(test("Maven", working, this::runMaven));
    tests.add(test("kotlinc", working, this::runKotlinc));
    members.add(first);
    tests.add(dynamicTest("the page has these, and no others", () -> assertOnThePage(members)));
    return tests;
  }

  private static DynamicTest test(String name, ExecutorService on, Callable<?> trial) {
    var result = on.submit(trial);
    return dynamicTest(name, () -> assertThat(result).succeedsWithin(Duration.ofMinutes(30)));
  }

  private Path folder() throws IOException {
    return Files.createTempDirectory(directory, "member");
  }

  private Void runUntilItReports(FleetMember member) throws IOException {
    try (var process = guide.inImage(member.command(folder())).keepingLedger().start()) {
      assertReported(member, process);
    }
    return null;
  }

  private static void assertReported(FleetMember member, JavaProcess process) throws IOException {
    Wait.until(
        "the outcome of a message of " + member.name(),
        () -> !process.isAlive() || Files.readString(process.ledger()).contains("\"sent\""));
    assertThat(process.isAlive()).as(process.console()).isTrue();
    var entry = Receiver.parse(Files.readAllLines(process.ledger()).get(0));
    assertThat(entry.at("/profile").asString()).isEqualTo(member.product());
    var message = entry.at("/message");
    ExpectedMessage.part(member.expected()).assertMatches(message);
    assertThat(message.at("/environment/javaVersion").asInt()).isEqualTo(member.java());
    assertThat(FleetGuide.complaints(process.console())).isEmpty();
    System.out.println(member.name() + " as " + member.product() + ": " + message);
  }

  private void assertOnThePage(List<FleetMember> members) throws IOException {
    var expected = members.stream().collect(groupingBy(FleetMember::product, counting()));
    assertThat(guide.get("metrics").lines())
        .filteredOn(line -> line.startsWith("telemetry_messages_total{") && !line.endsWith(" 0.0"))
        .containsExactlyInAnyOrderElementsOf(
            expected.entrySet().stream()
                .map(each ->
                    "telemetry_messages_total{product=\"%s\"} %s.0"
                        .formatted(each.getKey(), each.getValue()))
                .toList());
    // For whoever wants to look at it.
    Files.writeString(Built.target().resolve("fleet.html"), guide.get(""));
  }

  private Void runGradle() throws IOException {
    var project = folder();
    Files.writeString(project.resolve("settings.gradle"), "rootProject.name = 'tool'");
    var gradle = Conda.environment("gradle", "9.3.1").resolve("bin/gradle");
    var home = project.resolve("home").toString();
    try {
      assertSilent(
          new JavaCommand(project).program(gradle, "--offline", "--daemon", "-g", home, "help"));
      Wait.pause(OVER_A_MINUTE);
    } finally {
      var stopped = assertSilent(new JavaCommand(project).program(gradle, "-g", home, "--stop"));
      assertThat(stopped).contains("1 Daemon stopped");
    }
    try (var files = Files.walk(project.resolve("home/daemon"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".out.log")))
          .singleElement()
          .satisfies(log -> assertThat(OurLines.in(Files.readString(log))).isEmpty());
    }
    return null;
  }

  private Void runJshell() throws IOException {
    var script =
        "Thread.sleep(%s); System.out.println(6 * 7)\n/exit\n".formatted(OVER_A_MINUTE.toMillis());
    var file = Files.writeString(folder().resolve("script.jsh"), script);
    var jshell = Jdk.required(21).resolve("bin/jshell");
    assertThat(assertSilent(new JavaCommand(folder()).program(jshell, file.toString())))
        .contains("42");
    return null;
  }

  private Void runMaven() throws IOException {
    var maven = Path.of(System.getProperty("it.maven.home"), "bin/mvn");
    assertSilent(new JavaCommand(folder()).program(maven, "--version"));
    return null;
  }

  private Void runKotlinc() throws IOException {
    var compiler =
        FleetMember.main(
            "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler -version",
            "org.jetbrains.kotlin:kotlin-compiler:2.3.20");
    assertSilent(compiler.in(folder(), Jdk.required(21)));
    return null;
  }

  private String assertSilent(JavaCommand tool) throws IOException {
    var result = guide.inImage(tool).succeed();
    assertThat(result.err()).contains("-javaagent:");
    assertThat(OurLines.in(result.out() + result.err())).isEmpty();
    return result.out();
  }
}
