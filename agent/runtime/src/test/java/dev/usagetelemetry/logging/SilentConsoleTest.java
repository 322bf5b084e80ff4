package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.instrument.Modules;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.logging.ConsoleHandler;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests consoles that seem to print a line. One counts only if its stream leads to a reader. */
class SilentConsoleTest {

  private static final String TEXT =
      "This line of a test stands on standard error, as it should: { \"version\": \"1.2.3\" }";

  @TempDir Path folder;

  /** Each framework, set up to print the text on a console. */
  private final List<Callable<Boolean>> consoles =
      List.of(
          () -> jul(new ConsoleHandler()),
          () -> isShown("logback", "<appender-ref ref='CONSOLE'/>"),
          () -> isShown("logback", "<appender-ref ref='ASYNC_CONSOLE'/>"),
          () -> isShown("reload4j", "CONSOLE"),
          () -> isShown("log4j2", "<AppenderRef ref='CONSOLE'/>"),
          () -> isShown("log4j2", "<AppenderRef ref='FOLLOWING'/>"),
          () -> simple("System.err"));

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "a pipe counts as a console only with /proc")
  void a_silenced_console_does_not_show_the_text() throws Exception {
    for (var console : consoles) {
      assertThat(on(standardError(), console)).isTrue();
      assertThat(on(nowhere(), console)).isFalse();
    }
  }

  @Test
  void a_redirected_console_shows_the_text_unless_it_leads_to_the_null_device() throws Exception {
    try (var file = new FileOutputStream(folder.resolve("console.log").toFile());
        var device = new FileOutputStream(Redirect.DISCARD.file())) {
      assertThat(on(file, () -> jul(new ConsoleHandler()))).isTrue();
      assertThat(on(device, () -> jul(new ConsoleHandler()))).isFalse();
    }
  }

  @Test
  void a_handler_created_on_a_silent_console_stays_silent() throws Exception {
    var handler = on(nowhere(), ConsoleHandler::new);

    assertThat(on(standardError(), () -> jul(handler))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/dev/null", "/dev/full"})
  @EnabledOnOs(value = OS.LINUX, disabledReason = "/dev/full")
  void slf4j_simple_shows_nothing_if_it_writes_to_a_device(String device) throws Exception {
    assertThat(on(standardError(), () -> simple(device))).isFalse();
  }

  /** Like the JVM's original stream, since the test runner has replaced {@code System.err}. */
  private static OutputStream standardError() {
    return new FileOutputStream(FileDescriptor.err);
  }

  private static OutputStream nowhere() {
    return OutputStream.nullOutputStream();
  }

  /** Prints with another {@code System.err}, since a host can replace it. */
  private static <T> T on(OutputStream stream, Callable<T> printing) throws Exception {
    Modules.open(ByteBuddyAgent.install(), PrintStream.class);
    var before = System.err;
    System.setErr(new PrintStream(stream, true));
    try {
      return printing.call();
    } finally {
      System.setErr(before);
    }
  }

  private static boolean jul(ConsoleHandler handler) {
    var logger = Logger.getLogger(LogRoute.LOGGER);
    logger.setUseParentHandlers(false);
    logger.setLevel(Level.INFO);
    logger.addHandler(handler);
    try {
      return LoggingFramework.log(ClassLoader.getPlatformClassLoader(), new JulLogging())
          .write(TEXT)
          .isShown();
    } finally {
      logger.removeHandler(handler);
    }
  }

  private boolean simple(String where) throws Exception {
    System.setProperty("org.slf4j.simpleLogger.logFile", where);
    try {
      return isShown("slf4j-simple", "");
    } finally {
      System.clearProperty("org.slf4j.simpleLogger.logFile");
    }
  }

  private boolean isShown(String name, String root) throws Exception {
    try (var framework = new LoggingFramework(name, folder, "INFO", root)) {
      if (name.equals("log4j2")) {
        framework.useLog4j();
      }
      return framework.useSlf4j().log(new Slf4jLogging("")).write(TEXT).isShown();
    }
  }
}
