package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.ShadedJar;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The texts reach the log that a server has started, however its vendor has packaged it. */
@Tag("full")
class PackagedServersIT {
  private static final String DISCLOSURE = "collects usage data";
  private static final String MESSAGE = "\"uptime\"";
  private static final String LOG4J = "2.25.2";
  private static final String JUL_FILE = "-Djava.util.logging.config.file=jul.properties";

  @TempDir static Path classes;
  @TempDir static Path launcher;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    var libraries = path(libraries(LOG4J) + "/*", jetty("9.4.58.v20250814"));
    ClientSources.compile(Jdk.required(8), libraries, "packaged/Packaged.java", classes);
    ClientSources.compile(Jdk.required(8), libraries, "packaged/Launch.java", launcher);
  }

  @BeforeEach
  void configure() throws IOException {
    Files.writeString(
        directory.resolve("log4j2.xml"),
        """
        <Configuration>
          <Appenders><File name="F" fileName="log4j2.log" append="false"/></Appenders>
          <Loggers><Root level="${sys:level:-INFO}"><AppenderRef ref="F"/></Root></Loggers>
        </Configuration>
        """);
    configureLog4j1("FileAppender\nlog4j.appender.A.File=log4j1.log");
    Files.writeString(
        directory.resolve("jul.properties"),
        """
        handlers=java.util.logging.FileHandler, java.util.logging.ConsoleHandler
        java.util.logging.FileHandler.pattern=jul.log
        java.util.logging.FileHandler.formatter=java.util.logging.SimpleFormatter
        """);
  }

  @ParameterizedTest
  @CsvSource({"2.13.3, log4j2", "2.17.2, slf4j", LOG4J + ", log4j2", LOG4J + ", slf4j"})
  void a_merged_jar_needs_only_its_log_of_log4j_2(String version, String api) throws Exception {
    assertOnlyLog("log4j2.log", withoutConsole(server(merged(version), api)));
  }

  @Test
  void a_merged_jar_logs_on_java_8_too() throws Exception {
    var command = new JavaCommand(directory).on(Jdk.required(8));
    assertOnlyLog("log4j2.log", withoutConsole(command.main(merged(LOG4J), "Packaged", "slf4j")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"log4j1", "log4j2"})
  void a_log_file_comes_before_the_console_of_the_jdk(String framework) throws Exception {
    assertOnlyLog(framework + ".log", server(merged(LOG4J), "jul", framework));
  }

  @Test
  void the_logs_of_libraries_take_nothing_from_the_log_file_of_the_jdk() throws Exception {
    assertOnlyLog("jul.log", server(merged(LOG4J), "jul", "log4j1", "slf4j").option(JUL_FILE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ConsoleAppender", "varia.NullAppender"})
  void a_librarys_log_without_a_file_takes_nothing_from_the_console_of_the_jdk(String appender)
      throws Exception {
    configureLog4j1(appender);
    try (var receiver = new Receiver();
        var process = server(merged(LOG4J), "jul", "log4j1").agent(settings(receiver)).start()) {
      receiver.awaitAny();

      assertThat(process.out()).doesNotContain(DISCLOSURE);
      assertThat(process.err()).containsOnlyOnce(DISCLOSURE).contains("usage.telemetry info");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_server_behind_a_launcher_has_the_texts_in_its_log(boolean setsContextLoader)
      throws Exception {
    assertOnlyLog(
        "log4j1.log", launched("jul", "log4j1").option("-Dlaunch.context=" + setsContextLoader));
  }

  @Test
  void a_log_file_outside_the_launchers_loader_keeps_the_texts() throws Exception {
    assertOnlyLog("jul.log", launched("jul", "log4j2").option("-Dlaunch.context=true", JUL_FILE));
  }

  @Test
  void an_embedded_jetty_has_the_texts_in_the_log4j_2_of_its_application() throws Exception {
    var log4j =
        Artifacts.classPath("packaged-log4j", "org.apache.logging.log4j:log4j-core:" + LOG4J);
    var classPath = path(classes, directory, jetty("12.0.25"), log4j);

    assertOnlyLog("log4j2.log", withoutConsole(server(classPath, "log4j2", "jetty")));
    assertThat(directory.resolve("log4j2.log")).content().contains("\"version\": \"12.0.25\"");
  }

  @Test
  void unused_logging_libraries_stay_unused_and_nothing_is_sent_without_a_console()
      throws Exception {
    assertNothingIsSent(server(merged(LOG4J)));
    assertThat(directory).isDirectoryNotContaining("glob:**/log4j?.log");
  }

  @Test
  void a_log_that_may_not_grow_shows_nothing() throws Exception {
    Files.write(directory.resolve("log4j1.log"), new byte[1 << 20]);

    assertNothingIsSent(server(merged(LOG4J), "log4j1").under("prlimit", "--fsize=" + (1 << 20)));
  }

  private static void assertNothingIsSent(JavaCommand server) throws IOException {
    try (var receiver = new Receiver();
        var process = withoutConsole(server).agent(settings(receiver)).keepingLedger().start()) {
      Wait.until(() ->
          Files.exists(process.ledger())
              && Files.readString(process.ledger()).contains("it could not be shown"));

      assertThat(receiver.bodies()).isEmpty();
    }
  }

  @Test
  void preview_says_if_it_finds_no_log() throws Exception {
    assertThat(remarksOfPreview(server(merged(LOG4J))))
        .singleElement()
        .asString()
        .contains("no log was found", "key \"log\"")
        .doesNotContain("INFO");
  }

  @Test
  void preview_names_the_level_if_the_logger_is_off() throws Exception {
    var command = server(merged(LOG4J), "log4j2").option("-Dlevel=WARN");

    assertThat(remarksOfPreview(command))
        .singleElement()
        .asString()
        .contains("usage.telemetry to INFO");
  }

  @Test
  void preview_says_nothing_of_a_log_that_has_the_disclosure() throws Exception {
    assertThat(remarksOfPreview(server(merged(LOG4J), "log4j2"))).isEmpty();
  }

  private static List<String> remarksOfPreview(JavaCommand server) throws IOException {
    var result =
        server.variable("USAGE_TELEMETRY_PRODUCT", "Packaged").underAgentTool("preview").succeed();
    assertThat(result.out()).contains(MESSAGE);
    return result.err().lines().filter(line -> line.contains("disclosure")).toList();
  }

  /** Checks that a message arrives, and that this log file alone has both texts by then. */
  private void assertOnlyLog(String name, JavaCommand server) throws IOException {
    try (var receiver = new Receiver();
        var process = server.agent(settings(receiver)).start()) {
      receiver.awaitAny();

      assertThat(directory.resolve(name))
          .content()
          .contains("starts")
          .containsOnlyOnce(DISCLOSURE)
          .containsOnlyOnce(MESSAGE);
      for (var other : List.of("jul.log", "log4j1.log", "log4j2.log")) {
        if (!other.equals(name) && Files.exists(directory.resolve(other))) {
          assertThat(directory.resolve(other)).content().doesNotContain(DISCLOSURE, MESSAGE);
        }
      }
      assertThat(process.out()).doesNotContain(DISCLOSURE);
    }
  }

  private void configureLog4j1(String appender) throws IOException {
    Files.writeString(
        directory.resolve("log4j.properties"),
        """
        log4j.rootLogger=INFO, A
        log4j.appender.A=org.apache.log4j.%s
        log4j.appender.A.layout=org.apache.log4j.SimpleLayout
        """
            .formatted(appender));
  }

  private static String settings(Receiver receiver) {
    return "product=Packaged,first-report=1s,endpoint=" + receiver.url();
  }

  private JavaCommand server(String classPath, String... uses) {
    return new JavaCommand(directory).main(classPath, "Packaged", uses);
  }

  private JavaCommand launched(String... uses) throws IOException {
    return new JavaCommand(directory)
        .option("-Dlaunch.path=" + merged(LOG4J))
        .main(launcher.toString(), "Launch", uses);
  }

  private static JavaCommand withoutConsole(JavaCommand server) {
    return server.under("/bin/sh", "-c", "exec \"$@\" >/dev/null 2>&1", "sh");
  }

  /** Returns the server's class path, with all libraries in one jar without Multi-Release. */
  private String merged(String log4j) throws IOException {
    return path(
        classes, directory, ShadedJar.of(libraries(log4j), directory.resolve("merged.jar")));
  }

  private static Path libraries(String log4j) throws IOException {
    return Artifacts.folder(
        "packaged-" + log4j,
        "org.apache.logging.log4j:log4j-core:" + log4j,
        "org.apache.logging.log4j:log4j-slf4j-impl:" + log4j,
        "ch.qos.reload4j:reload4j:1.2.26");
  }

  private static String jetty(String version) throws IOException {
    return Artifacts.classPath(
        "packaged-jetty-" + version, "org.eclipse.jetty:jetty-server:" + version);
  }

  private static String path(Object... parts) {
    return Stream.of(parts).map(Object::toString).collect(Collectors.joining(File.pathSeparator));
  }
}
