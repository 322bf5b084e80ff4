package dev.usagetelemetry.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.Wait;
import dev.usagetelemetry.reflect.Reflected;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.SetSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A text counts as shown only if it is in the file while the real framework still runs. */
class BufferedLogTest {
  private static final String TEXT = "Sending usage telemetry";

  @TempDir Path folder;
  private final Logger jul = Logger.getLogger(LogRoute.LOGGER);

  @AfterEach
  void closeHandlers() {
    for (var handler : jul.getHandlers()) {
      jul.removeHandler(handler);
      handler.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "logback, <appender-ref ref='BUFFERED'/>",
    "log4j2, <AppenderRef ref='BUFFERED'/>",
    "reload4j, BUFFERED"
  })
  void a_buffered_appender_is_flushed(String name, String root) throws Exception {
    try (var framework = started(name, root)) {
      assertThat(write(framework)).isEqualTo(Reach.LOG);
      assertThat(file()).content().containsOnlyOnce(TEXT);
    }
  }

  @Test
  void a_text_behind_a_queue_of_log4j_2_is_in_the_file_when_it_counts() throws Exception {
    try (var log4j = started("log4j2", "<AppenderRef ref='ASYNC_BUFFERED'/>")) {
      assertThat(write(log4j)).isEqualTo(Reach.LOG);
      assertThat(file()).content().containsOnlyOnce(TEXT);
    }
  }

  @Test
  @SetSystemProperty(
      key = "log4j2.contextSelector",
      value = "org.apache.logging.log4j.core.async.AsyncLoggerContextSelector")
  void an_asynchronous_logger_that_is_busy_with_another_log_is_awaited() throws Exception {
    var root = "<AppenderRef ref='FILE' level='WARN'/><AppenderRef ref='BUFFERED'/>";
    try (var log4j = started("log4j2", root)) {
      var logger = logger(log4j, "ROOT");
      var appenders = (Map<?, ?>) Reflected.get(Reflected.field(logger, "logger"), "getAppenders");
      var writing = new FutureTask<>(() -> write(log4j).isShown() + " " + Files.readString(file()));
      var writer = new Thread(writing);
      // The queue's thread needs this lock to write the warning.
      synchronized (Reflected.get(Objects.requireNonNull(appenders.get("FILE")), "getManager")) {
        log4j.load("org.slf4j.Logger").getMethod("warn", String.class).invoke(logger, "busy");
        writer.start();
        Wait.patiently()
            .until(() -> writing.isDone() || writer.getState() == Thread.State.TIMED_WAITING);
      }
      assertThat(writing.get()).startsWith("true ").containsOnlyOnce(TEXT);
    }
  }

  @Test
  @SetSystemProperty(
      key = "log4j2.contextSelector",
      value = "org.apache.logging.log4j.core.async.AsyncLoggerContextSelector")
  @SetSystemProperty(key = "log4j2.asyncQueueFullPolicy", value = "Discard")
  @SetSystemProperty(key = "log4j2.asyncLoggerRingBufferSize", value = "128")
  void a_queue_that_has_discarded_an_earlier_burst_still_shows_a_text() throws Exception {
    try (var log4j = started("log4j2", "<AppenderRef ref='FILE'/>")) {
      var logger = logger(log4j, "ROOT");
      var appenders = (Map<?, ?>) Reflected.get(Reflected.field(logger, "logger"), "getAppenders");
      var file = folder.resolve("server.log");
      var info = log4j.load("org.slf4j.Logger").getMethod("info", String.class);
      // The queue's thread needs this lock, so the queue overflows.
      synchronized (Reflected.get(Objects.requireNonNull(appenders.get("FILE")), "getManager")) {
        for (var i = 0; i < 200; i++) {
          info.invoke(logger, "burst");
        }
      }
      // Log4j waits for room in its queue before it passes on an error.
      log4j.load("org.slf4j.Logger").getMethod("error", String.class).invoke(logger, "calm");
      Wait.patiently().until(() -> Files.readString(file).contains("calm"));

      assertThat(write(log4j)).isEqualTo(Reach.LOG);
      assertThat(Files.readString(file).split("burst", -1)).hasSizeLessThan(200);
    }
  }

  @Test
  void a_queue_of_logback_before_a_buffer_is_unknown() throws Exception {
    try (var logback = started("logback", "<appender-ref ref='ASYNC_BUFFERED'/>")) {
      assertThat(write(logback)).isEqualTo(Reach.UNKNOWN);
    }
  }

  @Test
  void a_queue_of_log4j_1_before_a_buffer_is_unknown() throws Exception {
    try (var reload4j = started("reload4j", "BUFFERED")) {
      var queue = reload4j.load("org.apache.log4j.AsyncAppender").getConstructor().newInstance();
      Reflected.call(queue, "addAppender", appender(reload4j));
      var logger = Reflected.field(logger(reload4j, LogRoute.LOGGER), "logger");
      Reflected.call(logger, "addAppender", queue);
      Reflected.call(logger, "setAdditivity", false);

      assertThat(write(reload4j)).isEqualTo(Reach.UNKNOWN);
    }
  }

  @Test
  void logback_is_not_flushed_while_another_thread_has_its_lock() throws Exception {
    try (var logback = started("logback", "<appender-ref ref='BUFFERED'/>")) {
      var appender = appender(logback);
      var lock = (ReentrantLock) Reflected.field(appender, "streamWriteLock");
      CompletableFuture<Reach> writing;
      lock.lock();
      try {
        ((OutputStream) Reflected.get(appender, "getOutputStream"))
            .write("half a line".getBytes(UTF_8));
        writing = CompletableFuture.supplyAsync(() -> write(logback));
        Wait.patiently().until(lock::hasQueuedThreads);
        assertThat(file()).content().doesNotContain("half a line");
      } finally {
        lock.unlock();
      }
      assertThat(writing.get()).isEqualTo(Reach.LOG);
    }
  }

  @Test
  void a_flush_that_fails_silently_in_logback_shows_nothing() throws Exception {
    try (var logback = started("logback", "<appender-ref ref='BUFFERED'/>");
        var failing = failingFile()) {
      var resilient = Reflected.get(appender(logback), "getOutputStream");
      var inner = resilient.getClass().getSuperclass().getDeclaredField("os");
      inner.setAccessible(true);
      inner.set(resilient, failing);

      assertThat(write(logback).isShown()).isFalse();
    }
  }

  @Test
  void a_flush_that_fails_silently_in_log4j_1_shows_nothing() throws Exception {
    try (var reload4j = started("reload4j", "BUFFERED");
        var failing = failingFile()) {
      Reflected.call(appender(reload4j), "setWriter", new OutputStreamWriter(failing, UTF_8));

      assertThat(write(reload4j).isShown()).isFalse();
    }
  }

  @Test
  void a_stream_handler_of_the_jdk_is_flushed() throws Exception {
    var handler = new StreamHandler(new FileOutputStream(file().toFile()), new SimpleFormatter());

    assertThat(write(handler)).isEqualTo(Reach.LOG);
    assertThat(file()).content().containsOnlyOnce(TEXT);
  }

  @Test
  void a_flush_that_fails_silently_in_the_jdk_shows_nothing() throws Exception {
    try (var failing = failingFile()) {
      assertThat(write(new StreamHandler(failing, new SimpleFormatter())).isShown()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"handlers", "logmanager3"})
  void a_handler_of_jboss_is_flushed(String jars) throws Exception {
    try (var handlers = new LoggingFramework(jars, folder)) {
      assertThat(write(bufferOfJboss(handlers))).isEqualTo(Reach.LOG);
      assertThat(file()).content().containsOnlyOnce(TEXT);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"handlers", "logmanager3"})
  void a_flush_that_fails_silently_in_jboss_shows_nothing(String jars) throws Exception {
    try (var handlers = new LoggingFramework(jars, folder);
        var failing = failingFile()) {
      var handler = bufferOfJboss(handlers);
      Reflected.call(handler, "setOutputStream", failing);

      assertThat(write(handler).isShown()).isFalse();
      closeHandlers();
    }
  }

  @ParameterizedTest
  @CsvSource({"true, LOG", "false, UNKNOWN"})
  void a_queue_of_jboss_counts_if_it_flushes_each_batch(boolean flushes, Reach reach)
      throws Exception {
    try (var handlers = new LoggingFramework("handlers", folder)) {
      var queue =
          handlers
              .load("org.jboss.logmanager.handlers.AsyncHandler")
              .getConstructor()
              .newInstance();
      Reflected.call(queue, "addHandler", bufferOfJboss(handlers));
      Reflected.call(queue, "setAutoFlush", flushes);
      handlers.fillLogs();

      assertThat(write((Handler) queue)).isEqualTo(reach);
      closeHandlers();
    }
  }

  @ParameterizedTest
  @CsvSource({"FileHandler, LOG", "AsyncFileHandler, UNKNOWN"})
  void a_buffer_of_tomcat_counts_unless_it_is_behind_a_queue(String name, Reach reach)
      throws Exception {
    try (var handlers = new LoggingFramework("handlers", folder)) {
      var handler =
          (Handler)
              handlers
                  .load("org.apache.juli." + name)
                  .getConstructor(String.class, String.class, String.class)
                  .newInstance(folder.toString(), "catalina", ".log");
      var ofFiles = handlers.load("org.apache.juli.FileHandler");
      var bufferSize = ofFiles.getDeclaredField("bufferSize");
      bufferSize.setAccessible(true);
      bufferSize.set(handler, 8192);
      Reflected.call(handler, "open");

      assertThat(write(handler)).isEqualTo(reach);
      closeHandlers();
    }
  }

  private Handler bufferOfJboss(LoggingFramework handlers) throws Exception {
    var handler =
        (Handler)
            handlers
                .load("org.jboss.logmanager.handlers.FileHandler")
                .getConstructor(String.class)
                .newInstance(file().toString());
    handler.setFormatter(new SimpleFormatter());
    Reflected.call(handler, "setAutoFlush", false);
    return handler;
  }

  private OutputStream failingFile() throws IOException {
    return new FileOutputStream(file().toFile(), true) {
      @Override
      public void flush() throws IOException {
        throw new IOException("a test lets this flush fail");
      }
    };
  }

  private Path file() {
    return folder.resolve("buffered.log");
  }

  private LoggingFramework started(String name, String root) throws Exception {
    var framework = new LoggingFramework(name, folder, "INFO", root).useSlf4j();
    if (name.equals("log4j2")) {
      framework.useLog4j();
    }
    framework.fillLogs();
    return framework;
  }

  private static Object logger(LoggingFramework framework, String name) throws Exception {
    return framework
        .load("org.slf4j.LoggerFactory")
        .getMethod("getLogger", String.class)
        .invoke(null, name);
  }

  private static Object appender(LoggingFramework framework) throws Exception {
    var root = logger(framework, "ROOT");
    var wrapped = Reflected.fieldOrNull(root, "logger");
    return Reflected.call(wrapped == null ? root : wrapped, "getAppender", "BUFFERED");
  }

  private static Reach write(LoggingFramework framework) {
    return framework.log(new Slf4jLogging("")).write(TEXT);
  }

  private Reach write(Handler handler) {
    jul.setUseParentHandlers(false);
    jul.setLevel(Level.INFO);
    jul.addHandler(handler);
    return LoggingFramework.log(ClassLoader.getPlatformClassLoader(), new JulLogging()).write(TEXT);
  }
}
