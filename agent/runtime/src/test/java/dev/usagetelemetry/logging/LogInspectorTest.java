package dev.usagetelemetry.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.file.OpenFiles;
import dev.usagetelemetry.reflect.Reflected;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.ConsoleHandler;
import java.util.logging.FileHandler;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.MemoryHandler;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.SetSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests with the real logging frameworks, each of which has its own ways to drop a line. */
class LogInspectorTest {

  @TempDir Path folder;

  /** As the agent does for every server. */
  @BeforeAll
  static void openStreams() {
    LoggingFramework.openStreams();
  }

  /** Their configurations are in the test resources. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # framework, what its root logger has, and how far a text gets
          logback  | <appender-ref ref="FILE"/>                                    | LOG
          logback  | ''                                                            | NOBODY
          logback  | <appender-ref ref="WARNINGS"/>                                | NOBODY
          logback  | <appender-ref ref="ASYNC"/>                                   | LOG
          logback  | <appender-ref ref="ASYNC_NOTHING"/>                           | NOBODY
          logback  | <appender-ref ref="ASYNC_DISCARDING"/>                        | NOBODY
          logback  | <appender-ref ref="CUT_AT_20"/>                               | UNKNOWN
          logback  | <appender-ref ref="CUT_AT_200"/>                              | LOG



          reload4j | FILE                                                          | LOG
          reload4j | WARNINGS                                                      | NOBODY
          reload4j | FILTERED                                                      | NOBODY
          reload4j | CUT_AT_20                                                     | UNKNOWN
          reload4j | CUT_AT_200                                                    | LOG
          """)
  void a_text_gets_as_far_as_the_appenders_write_it(String name, String root, Reach reach)
      throws Exception {
    try (var framework = new LoggingFramework(name, folder, "INFO", root)) {
      assertThat(reach(logger(framework, LogRoute.LOGGER))).isEqualTo(reach);
      assertThat(reach(logger(framework, "alone"))).as("not additive").isEqualTo(Reach.NOBODY);
    }
  }

  /** Log4j 2 takes half a second to start, so one copy reads all configurations. */
  @Nested
  @TestInstance(Lifecycle.PER_CLASS)
  class OfLog4j2 {
    private LoggingFramework log4j;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
      log4j = new LoggingFramework("log4j2", shared);
    }

    @AfterAll
    void stop() throws IOException {
      log4j.close();
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            <AppenderRef ref="FILE"/>                                     | LOG
            ''                                                            | NOBODY
            <AppenderRef ref="WARNINGS"/>                                 | NOBODY
            <AppenderRef ref="MARKED_WARNINGS"/>                          | NOBODY
            <AppenderRef ref="FILE" level="WARN"/>                        | NOBODY
            <AppenderRef ref="FILE"><ThresholdFilter level="WARN"/></AppenderRef> | NOBODY
            <ThresholdFilter level="WARN"/><AppenderRef ref="FILE"/>      | NOBODY
            <AppenderRef ref="NOTHING"/>                                  | NOBODY
            <AppenderRef ref="CUT_AT_20"/>                                | UNKNOWN
            <AppenderRef ref="CUT_AT_200"/>                               | LOG
            # an appender that forwards a text counts like those behind it
            <AppenderRef ref="ASYNC"/>                                    | LOG
            <AppenderRef ref="ASYNC_WARNINGS"/>                           | NOBODY
            <AppenderRef ref="FAILOVER"/>                                 | LOG
            <AppenderRef ref="FAILOVER_FROM_NOTHING"/>                    | NOBODY
            <AppenderRef ref="FAILOVER_TO_NOTHING"/>                      | NOBODY
            <AppenderRef ref="REWRITE"/>                                  | LOG
            <AppenderRef ref="REWRITE_NOTHING"/>                          | NOBODY
            <AppenderRef ref="ROUTING"/>                                  | LOG
            <AppenderRef ref="ROUTING_TO_ITS_OWN"/>                       | UNKNOWN
            <AppenderRef ref="ROUTING_OF_ANOTHER_KEY"/>                   | NOBODY
            <AppenderRef ref="ROUTING_TO_NOTHING"/>                       | NOBODY
            """)
    void a_text_gets_as_far_as_the_appenders_write_it(String root, Reach reach) throws Exception {
      assertThat(reachWith(root)).isEqualTo(reach);
      assertThat(reach(logger(log4j, "alone"))).as("not additive").isEqualTo(Reach.NOBODY);
    }

    /** Only Linux can be sure of it. */
    @Test
    void the_null_device_is_no_log() throws Exception {
      assertThat(reachWith("<AppenderRef ref='DEVICE'/>"))
          .isIn(
              OpenFiles.isSupported()
                  ? List.of(Reach.NOBODY)
                  : List.of(Reach.NOBODY, Reach.UNKNOWN));
    }

    private Reach reachWith(String root) throws Exception {
      var logger = logger(log4j, LogRoute.LOGGER);
      var context = Reflected.call(Reflected.field(logger, "logger"), "getContext");
      log4j.writeConfigurations("INFO", root);
      Reflected.call(
          context, "setConfigLocation", log4j.file().resolveSibling("log4j2.xml").toUri());
      log4j.fillLogs();
      return reach(logger);
    }
  }

  @Test
  @SetSystemProperty(key = "least.level", value = "WARN")
  void respects_a_global_log4j_filter() throws Exception {
    try (var log4j = new LoggingFramework("log4j2", folder)) {
      assertThat(reach(logger(log4j, LogRoute.LOGGER))).isEqualTo(Reach.NOBODY);
    }
  }

  @Test
  @SetSystemProperty(
      key = "log4j2.contextSelector",
      value = "org.apache.logging.log4j.core.async.AsyncLoggerContextSelector")
  void an_asynchronous_log4j_logger_counts_like_any_other() throws Exception {
    try (var log4j = new LoggingFramework("log4j2", folder)) {
      var logger = Reflected.field(logger(log4j, LogRoute.LOGGER), "logger");
      assertThat(logger.getClass().getSimpleName()).isEqualTo("AsyncLogger");
      assertThat(reach(logger)).isEqualTo(Reach.LOG);
      assertThat(reach(logger(log4j, "alone"))).isEqualTo(Reach.NOBODY);
    }
  }

  /** Such an appender has no reference in the configuration. */
  @Test
  void a_log4j_appender_counts_that_a_program_has_added() throws Exception {
    try (var log4j = new LoggingFramework("log4j2", folder)) {
      var logger = Reflected.field(logger(log4j, "alone"), "logger");
      assertThat(reach(logger)).isEqualTo(Reach.NOBODY);

      var file = Reflected.field(logger(log4j, LogRoute.LOGGER), "logger");
      var appenders = (java.util.Map<?, ?>) Reflected.call(file, "getAppenders");
      Reflected.call(logger, "addAppender", appenders.get("FILE"));
      assertThat(reach(logger)).isEqualTo(Reach.LOG);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "an empty file counts as a log only with /proc")
  void a_jdk_handler_counts_if_it_writes_the_line_somewhere() throws IOException {
    var file = new FileHandler(folder.resolve("jul.log").toString());
    assertThat(reach(handledBy())).isEqualTo(Reach.NOBODY);
    assertThat(reach(handledBy(file))).isEqualTo(Reach.LOG);

    file.setLevel(Level.WARNING);
    assertThat(reach(handledBy(file))).as("of warnings").isEqualTo(Reach.NOBODY);

    file.setLevel(Level.INFO);
    file.close();
    assertThat(reach(handledBy(file))).as("closed").isEqualTo(Reach.NOBODY);

    var memory = new MemoryHandler(new ConsoleHandler(), 10, Level.SEVERE);
    assertThat(reach(handledBy(memory))).as("in memory").isEqualTo(Reach.NOBODY);

    try (var device = new FileOutputStream("/dev/null")) {
      assertThat(reach(handledBy(new StreamHandler(device, new SimpleFormatter()))))
          .isEqualTo(Reach.NOBODY);
    }
  }

  /** Tomcat's handler has this chain of writers. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "an empty file counts as a log only with /proc")
  void a_print_writer_around_the_writer_of_a_file_counts_until_it_is_closed() throws Exception {
    var file = new BufferedOutputStream(new FileOutputStream(folder.resolve("a.log").toFile()));
    var writer = new PrintWriter(new OutputStreamWriter(file, UTF_8), false);
    try (writer) {
      assertThat(StreamInspector.of(writer)).isEqualTo(Reach.LOG);
    }
    assertThat(StreamInspector.of(writer)).isEqualTo(Reach.NOBODY);

    var discarding = new OutputStreamWriter(new FileOutputStream("/dev/null"), UTF_8);
    try (var toNowhere = new PrintWriter(discarding, false)) {
      assertThat(StreamInspector.of(toNowhere)).isEqualTo(Reach.NOBODY);
    }
  }

  @Test
  void an_unknown_filter_is_not_asked_and_may_drop_the_text() {
    var asked = new AtomicInteger();
    try (var probe = new JulProbe()) {
      probe.file.setFilter(line -> asked.incrementAndGet() > 0);
      assertThat(reach(probe.logger)).isEqualTo(Reach.UNKNOWN);

      probe.file.setFilter(null);
      probe.logger.setFilter(line -> asked.incrementAndGet() > 0);
      assertThat(reach(probe.logger)).isEqualTo(Reach.UNKNOWN);
      assertThat(asked).hasValue(0);
      probe.logger.setFilter(null);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "an empty file counts as a log only with /proc")
  void parent_handlers_count_unless_the_logger_ignores_them() {
    try (var probe = new JulProbe()) {
      var logger = Logger.getAnonymousLogger();
      logger.setParent(probe.logger);
      assertThat(reach(logger)).isEqualTo(JulProbe.REACH);

      logger.setUseParentHandlers(false);
      assertThat(reach(logger)).isEqualTo(Reach.NOBODY);
    }
  }

  /** Neo4j wraps its loggers twice. */
  @Test
  void finds_the_framework_behind_a_servers_own_classes() {
    assertThat(reach(new Outer(new Inner(handledBy())))).isEqualTo(Reach.NOBODY);
    assertThat(reach(new Object())).as("no logger that we know").isEqualTo(Reach.UNKNOWN);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "an empty file counts as a log only with /proc")
  void the_level_of_the_logger_behind_a_servers_own_classes_counts() {
    try (var probe = new JulProbe()) {
      assertThat(reach(new Inner(probe.logger))).isEqualTo(JulProbe.REACH);
      probe.logger.setLevel(Level.WARNING);
      assertThat(reach(new Inner(probe.logger))).isEqualTo(Reach.NOBODY);
    }
  }

  @Test
  void a_stream_of_the_hosts_own_may_drop_the_text() throws IOException {
    try (var file = new FileOutputStream(folder.resolve("jul.log").toFile())) {
      var dropping =
          new FilterOutputStream(file) {
            @Override
            public void write(int dropped) {}
          };
      assertThat(reach(handledBy(new StreamHandler(dropping, new SimpleFormatter()))))
          .isEqualTo(Reach.UNKNOWN);
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "/proc")
  void a_deleted_log_file_reaches_nobody() throws Exception {
    try (var logback = new LoggingFramework("logback", folder)) {
      var logger = logger(logback, LogRoute.LOGGER);
      Files.delete(logback.file());
      assertThat(reach(logger)).isEqualTo(Reach.NOBODY);
    }
  }

  private record Unwritten(Object logger) implements LogCall {
    @Override
    public boolean write() {
      throw new AssertionError("inspecting writes nothing");
    }
  }

  private interface ServersLog {}

  private record Inner(Logger logger) implements ServersLog {}

  private record Outer(ServersLog delegate) implements ServersLog {}

  private static Reach reach(Object logger) {
    var classes = new ServerClasses(ClassLoader.getSystemClassLoader(), LoggingFramework.LOADED);
    return new LogInspector(classes, "Sending usage telemetry", false, new HashMap<>())
        .of(new Unwritten(logger));
  }

  /** A logger that no configuration has touched. */
  private static Logger handledBy(Handler... handlers) {
    var logger = Logger.getAnonymousLogger();
    logger.setUseParentHandlers(false);
    logger.setLevel(Level.INFO);
    for (var handler : handlers) {
      logger.addHandler(handler);
    }
    return logger;
  }

  /** Gets the SLF4J logger as a server would. */
  private static Object logger(LoggingFramework framework, String name) throws Exception {
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    thread.setContextClassLoader(framework.loader());
    try {
      var logger =
          framework
              .load("org.slf4j.LoggerFactory")
              .getMethod("getLogger", String.class)
              .invoke(null, name);
      framework.fillLogs();
      return logger;
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
