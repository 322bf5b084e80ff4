package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.reflect.Reflected;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("ReferenceEquality") // Asks whether an object is the very same.
class ServerLogTest {

  private static final String TEXT = "Telemetry {} {0} %s ${java:version}\nsecond line";

  /** As for a server whose profile names no framework. */
  private static final LogRoute[] ANY_ROUTE = LogRoute.all().toArray(LogRoute[]::new);

  @TempDir Path folder;
  @AutoClose private final JulProbe probe = new JulProbe();

  @Test
  void only_the_first_route_that_works_gets_the_text_and_gets_it_unchanged() throws Exception {
    try (var logback = logback().useSlf4j()) {
      assertThat(logback.log(new Slf4jLogging(""), new JulLogging()).write(TEXT))
          .isEqualTo(Reach.LOG);

      assertThat(logback.file()).hasContent("usage.telemetry|" + TEXT);
      assertThat(probe.texts).isEmpty();
    }
  }

  /** There, the agent may not read SLF4J's private state until the module is open to it. */
  @Test
  void logs_through_slf4j_on_the_module_path() throws Exception {
    try (var configured = logback()) {
      var boot = ModuleLayer.boot();
      var modules =
          boot.configuration()
              .resolveAndBind(
                  ModuleFinder.of(LoggingFramework.jarsOf("logback")),
                  ModuleFinder.of(),
                  Set.of("org.slf4j", "ch.qos.logback.classic"));
      var loader =
          ModuleLayer.defineModulesWithOneLoader(modules, List.of(boot), configured.loader())
              .layer()
              .findLoader("org.slf4j");
      Class.forName("org.slf4j.LoggerFactory", true, loader)
          .getMethod("getILoggerFactory")
          .invoke(null);

      assertThat(LoggingFramework.log(loader, new Slf4jLogging("")).write(TEXT))
          .isEqualTo(Reach.LOG);
      assertThat(configured.file()).hasContent("usage.telemetry|" + TEXT);
    }
  }

  @Test
  void skips_a_logger_that_would_filter_the_text() throws Exception {
    try (var logback = new LoggingFramework("logback", folder, "WARN").useSlf4j();
        var log4j = new LoggingFramework("log4j2", folder, "ERROR").useLog4j()) {
      probe.logger.setLevel(Level.WARNING);

      assertThat(logback.log(new Slf4jLogging("")).write(TEXT)).isEqualTo(Reach.LOGGER_OFF);
      assertThat(log4j.log(new Log4j2Logging(), new Slf4jLogging("")).write(TEXT))
          .isEqualTo(Reach.LOGGER_OFF);
      assertThat(jul().write(TEXT)).isEqualTo(Reach.LOGGER_OFF);
      assertThat(log4j.file()).isEmptyFile();
    }
  }

  /** The first use chooses a binding, reads the configuration and opens files. */
  @Test
  void does_not_initialize_a_framework_if_the_server_has_not() throws Exception {
    try (var logback = logback();
        var log4j = log4j()) {
      assertThat(logback.log(new Slf4jLogging("")).write(TEXT)).isEqualTo(Reach.NOBODY);
      logback.load("org.slf4j.LoggerFactory");
      assertThat(logback.log(new Slf4jLogging("")).write(TEXT)).isEqualTo(Reach.NOBODY);

      Class.forName("org.apache.logging.log4j.LogManager", false, log4j.loader());
      assertThat(log4j.log(new Log4j2Logging()).write(TEXT)).isEqualTo(Reach.NOBODY);
      assertThat(LoggingFramework.LOADED.loaded())
          .filteredOn(type -> type.getClassLoader() == log4j.loader())
          .extracting(Class::getSimpleName)
          .contains("LogManager")
          .doesNotContain("StatusLogger");

      log4j.load("org.apache.logging.log4j.LogManager");
      assertThat(log4j.log(new Log4j2Logging()).write(TEXT)).isEqualTo(Reach.NOBODY);
      assertThat(contexts(log4j)).isEmpty();
      assertThat(log4j.file()).doesNotExist();
    }
  }

  /** An AOT cache loads what its training run has used, also the classes that show a first use. */
  @ParameterizedTest
  @CsvSource({
    "slf4j-alone, org.slf4j.LoggerFactory, org.slf4j.Logger",
    "reload4j, org.apache.log4j.Logger, org.apache.log4j.spi.DefaultRepositorySelector",
    "log4j2, org.apache.logging.log4j.LogManager, org.apache.logging.log4j.status.StatusLogger",
    "jboss, org.jboss.logging.Logger, org.jboss.logging.LoggerProviders"
  })
  void does_not_wake_a_framework_whose_classes_are_only_loaded(String name, String api, String used)
      throws Exception {
    try (var framework = new LoggingFramework(name, folder)) {
      Class.forName(api, false, framework.loader());
      Class.forName(used, false, framework.loader());
      var before = LoggingFramework.LOADED.initiatedBy(framework.loader());

      var log =
          framework.log(
              new Slf4jLogging(""), new Log4j1Logging(), new Log4j2Logging(), new JBossLogging());

      assertThat(log.write(TEXT)).isEqualTo(Reach.NOBODY);
      assertThat(LoggingFramework.LOADED.initiatedBy(framework.loader())).containsOnly(before);
    }
  }

  @Test
  void does_not_initialize_jdk_logging_if_the_server_has_not() {
    var log =
        new ServerLog(
            ClassLoader.getPlatformClassLoader(),
            null,
            new CapturedObjects(),
            List.of(new JulLogging()),
            () -> new Class<?>[] {Logger.class, LogManager.class, Level.class},
            SwallowedErrors.discarding());

    assertThat(log.write(TEXT)).isEqualTo(Reach.NOBODY);
    assertThat(probe.texts).isEmpty();
  }

  @Test
  void ignores_slf4j_without_a_binding() throws Exception {
    try (var alone = new LoggingFramework("slf4j-alone", folder).useSlf4j()) {
      assertThat(alone.log(new Slf4jLogging("")).write(TEXT)).isEqualTo(Reach.NOBODY);
    }
  }

  @Test
  void logs_through_a_relocated_copy_of_slf4j() {
    dev.usagetelemetry.logging.moved.org.slf4j.LoggerFactory.use();
    var relocated = LogRoute.through("SLF4J", "dev.usagetelemetry.logging.moved").get(0);

    assertThat(
            LoggingFramework.log(getClass().getClassLoader(), new Slf4jLogging(""), relocated)
                .write(TEXT))
        .isEqualTo(JulProbe.REACH);
    assertThat(probe.texts).containsExactly("{}|" + TEXT);
  }

  @Test
  void logs_through_the_servers_own_logger() {
    assertThat(logThrough(new Holding(probe.logger)).write(TEXT)).isEqualTo(JulProbe.REACH);
    assertThat(probe.texts).containsExactly(TEXT);
    assertThat(logThrough((Runnable) () -> {}).write(TEXT))
        .as("a logger that is not understood proves nothing")
        .isEqualTo(Reach.UNKNOWN);
  }

  /** A server's own logger class, which wraps the framework's logger. */
  private record Holding(Logger logger) {}

  private record Own(Object logger, String text) implements LogCall {
    @Override
    public boolean write() {
      if (logger instanceof Holding holding) {
        holding.logger().info(() -> text);
      }
      return true;
    }
  }

  private static ServerLog logThrough(Object logger) {
    LogRoute route = (classes, text) -> new Own(logger, text);
    return LoggingFramework.log(ServerLogTest.class.getClassLoader(), route);
  }

  /** Also from a web application, and behind SLF4J. */
  @Test
  void log4j_uses_the_servers_existing_context() throws Exception {
    try (var log4j = log4j().useLog4j().useSlf4j();
        var webapp = new URLClassLoader(new URL[0], log4j.loader())) {
      for (var log :
          List.of(
              log4j.log(new Log4j2Logging()),
              log4j.log(new Slf4jLogging("")),
              LoggingFramework.log(webapp, ANY_ROUTE))) {
        assertThat(log.write(TEXT)).isEqualTo(Reach.LOG);
      }

      // Opening the appender truncates the file, so a second context would lose the first line.
      assertThat(log4j.file())
          .hasContent("server|started\n" + ("usage.telemetry|" + TEXT + "\n").repeat(3));
      assertThat(contexts(log4j)).hasSize(1);
    }
  }

  @Test
  void log4j_1_gets_the_text_only_once_the_server_has_used_it() throws Exception {
    try (var reload4j = new LoggingFramework("reload4j", folder, "INFO", "FILE")) {
      reload4j.load("org.apache.log4j.Logger");
      assertThat(reload4j.log(new Log4j1Logging()).write(TEXT)).isEqualTo(Reach.NOBODY);
      assertThat(reload4j.file()).doesNotExist();

      assertThat(reload4j.useLog4j1().log(new Log4j1Logging()).write(TEXT)).isEqualTo(Reach.LOG);
      assertThat(reload4j.file()).hasContent("INFO - " + TEXT);
    }
  }

  @Test
  void the_imitation_of_log4j_1_starts_no_context_of_log4j_2() throws Exception {
    try (var bridge = new LoggingFramework("log4j1-bridge", folder)) {
      bridge.load("org.apache.log4j.Logger");
      bridge.load("org.apache.log4j.spi.DefaultRepositorySelector");

      assertThat(bridge.log(new Log4j1Logging()).write(TEXT)).isEqualTo(Reach.NOBODY);
      assertThat(contexts(bridge)).isEmpty();
    }
  }

  @Test
  void jboss_logging_gets_the_text_unchanged() throws Exception {
    try (var jboss = new LoggingFramework("jboss", folder)) {
      var api = jboss.load("org.jboss.logging.Logger");
      assertThat(jboss.log(new JBossLogging()).write(TEXT))
          .as("before the server has used it")
          .isEqualTo(Reach.NOBODY);

      api.getMethod("getLogger", String.class).invoke(null, "server");
      assertThat(jboss.log(new JBossLogging()).write(TEXT)).isEqualTo(JulProbe.REACH);
      assertThat(probe.texts).containsExactly(TEXT);
    }
  }

  @Test
  void a_facade_over_the_jdks_log_names_the_agent_as_the_source() throws Exception {
    try (var slf4j = new LoggingFramework("slf4j-jdk14", folder).useSlf4j();
        var jboss = new LoggingFramework("jboss", folder)) {
      jboss.load("org.jboss.logging.Logger").getMethod("getLogger", String.class).invoke(null, "a");

      assertThat(slf4j.log(new Slf4jLogging("")).write(TEXT)).isEqualTo(JulProbe.REACH);
      assertThat(jboss.log(new JBossLogging()).write(TEXT)).isEqualTo(JulProbe.REACH);

      assertThat(probe.texts).containsExactly(TEXT, TEXT);
      assertThat(probe.sources).containsExactly("usage.telemetry", "usage.telemetry");
    }
  }

  @Test
  void jdk_logging_gets_the_text_unchanged() {
    assertThat(jul().write(TEXT)).isEqualTo(JulProbe.REACH);
    assertThat(probe.texts).containsExactly(TEXT);
  }

  @Test
  void sets_the_context_class_loader_only_during_the_call() throws Exception {
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    var during = new ArrayList<ClassLoader>();
    try (var jboss = new LoggingFramework("jboss", folder)) {
      probe.onPublish = () -> during.add(thread.getContextClassLoader());

      jboss.log(new JulLogging()).write(TEXT);

      assertThat(during).containsExactly(jboss.loader());
      assertThat(thread.getContextClassLoader()).isSameAs(before);
    }
  }

  @Test
  void reaches_nobody_if_the_log_throws() {
    probe.onPublish =
        () -> {
          throw new StackOverflowError();
        };

    assertThat(jul().write(TEXT)).isEqualTo(Reach.NOBODY);
  }

  private static ServerLog jul() {
    return LoggingFramework.log(ClassLoader.getPlatformClassLoader(), ANY_ROUTE);
  }

  private LoggingFramework logback() throws IOException {
    return new LoggingFramework("logback", folder);
  }

  private LoggingFramework log4j() throws IOException {
    return new LoggingFramework("log4j2", folder);
  }

  private static List<?> contexts(LoggingFramework log4j) throws Exception {
    var factory =
        log4j.load("org.apache.logging.log4j.LogManager").getMethod("getFactory").invoke(null);
    return (List<?>) Reflected.call(Reflected.call(factory, "getSelector"), "getLoggerContexts");
  }
}
