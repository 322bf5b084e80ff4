package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.reflect.Reflected;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.logging.FileHandler;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.MemoryHandler;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.logging.XMLFormatter;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Generates configurations from fixed seeds, lets the real framework log with each, and reads the
 * bytes that it wrote. The agent must never call a text shown that is not there, and must find the
 * text if the configuration has only parts that it understands.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "an empty file counts as a log only with /proc")
@Tag("full")
@SuppressWarnings("ReferenceEquality") // Asks whether an object is the very same.
class LogConfigurationsTest {

  static final String TEXT =
      """
      Sending usage telemetry to https://example.com/a?b=c&d=e:
      {
        "version": "4.4.0",
        "cluster": {
          "nodeState": "Leader"
        }
      }\
      """;

  private static final int SEEDS = 200;

  /** An operator's own classes. The first has the name of one that the agent knows. */
  private static final String OWN =
      """
      ThresholdFilter extends Filter<Object> { public FilterReply decide(Object e) { return FilterReply.DENY; } }
      PassingFilter extends Filter<Object> { public FilterReply decide(Object e) { return FilterReply.NEUTRAL; } }
      DroppingAppender extends FileAppender<Object> { protected void append(Object e) {} }
      PassingAppender extends FileAppender<Object> { protected void append(Object e) { super.append(e); } }
      ConfiguredAppender extends FileAppender<Object> { { setImmediateFlush(false); } }
      """;

  @TempDir Path folder;

  private int shown;
  private int lost;

  @AfterEach
  void both_outcomes_were_common() {
    assertThat(shown).as("shown").isGreaterThan(SEEDS / 5);
    assertThat(lost).as("not written").isGreaterThan(SEEDS / 5);
  }

  @Test
  void logback_has_written_every_text_that_counts_as_shown() throws Exception {
    try (var logback = logback()) {
      for (var seed = 0; seed < SEEDS; seed++) {
        var files = Files.createDirectory(folder.resolve("seed" + seed));
        var generator = new LogConfigurations(random(seed), files);
        var configuration = generator.logback();
        var context = configure(logback, configuration);
        var reach = logback.log(new Slf4jLogging("")).write(TEXT);
        Reflected.call(context, "reset");
        judge(reach, files, generator.isUnderstood(), seed + ": " + configuration);
      }
    }
  }

  @Test
  void log4j2_has_written_every_text_that_counts_as_shown() throws Exception {
    try (var log4j = new LoggingFramework("log4j2", folder).useLog4j()) {
      var context =
          log4j
              .load("org.apache.logging.log4j.LogManager")
              .getMethod("getContext", ClassLoader.class, boolean.class)
              .invoke(null, log4j.loader(), false);
      var configure = context.getClass().getMethod("setConfigLocation", URI.class);
      var silent = Files.writeString(folder.resolve("silent.xml"), "<Configuration status='OFF'/>");
      for (var seed = 0; seed < SEEDS; seed++) {
        var files = Files.createDirectory(folder.resolve("seed" + seed));
        var generator = new LogConfigurations(random(seed), files);
        var configuration = generator.log4j2();
        configure.invoke(
            context, Files.writeString(folder.resolve("a.xml"), configuration).toUri());
        var reach = log4j.log(new Log4j2Logging()).write(TEXT);
        drainAsyncAppenders(context);
        configure.invoke(context, silent.toUri());
        judge(reach, files, generator.isUnderstood(), seed + ": " + configuration);
      }
    }
  }

  /**
   * Stops Log4j's asynchronous appenders from the outermost to the innermost, which is the order of
   * the numbers in their names. Log4j itself may stop an inner appender first, and then loses an
   * event that is still in the queue of the outer one.
   */
  private static void drainAsyncAppenders(Object context) throws ReflectiveOperationException {
    var configuration = context.getClass().getMethod("getConfiguration").invoke(context);
    var appenders =
        (Map<?, ?>) configuration.getClass().getMethod("getAppenders").invoke(configuration);
    var async = new TreeMap<Integer, Object>();
    appenders.forEach((name, appender) -> {
      if (appender.getClass().getSimpleName().equals("AsyncAppender")) {
        async.put(Integer.valueOf(name.toString().substring(1)), appender);
      }
    });
    for (var appender : async.values()) {
      appender.getClass().getMethod("stop").invoke(appender);
    }
  }

  /** One kind of handler is a bridge to a generated configuration of Logback. */
  @Test
  void the_jdks_logging_has_written_every_text_that_counts_as_shown() throws Exception {
    var loggers = List.of(Logger.getLogger("usage"), Logger.getLogger(LogRoute.LOGGER));
    try (var logback = logback()) {
      for (var seed = 0; seed < SEEDS; seed++) {
        var files = Files.createDirectory(folder.resolve("seed" + seed));
        var random = random(seed);
        var generator = new LogConfigurations(random, files);
        var context = configure(logback, generator.logback());
        var isUnderstood = generator.isUnderstood();
        for (var logger : loggers) {
          logger.setLevel(random.nextInt(8) == 0 ? Level.WARNING : Level.INFO);
          logger.setUseParentHandlers(logger == loggers.get(1) && random.nextInt(4) > 0);
          var handler = handler(random, files.resolve(logger.getName()), logback);
          var passes = random.nextBoolean();
          switch (random.nextInt(12)) {
            case 0 -> logger.setFilter(record -> passes);
            case 1 -> handler.setFilter(record -> passes);
            default -> {}
          }
          isUnderstood &= logger.getFilter() == null && handler.getFilter() == null;
          logger.addHandler(handler);
        }
        var reach = logback.log(new JulLogging()).write(TEXT);
        loggers.forEach(LogConfigurationsTest::reset);
        Reflected.call(context, "reset");
        judge(reach, files, isUnderstood, "seed " + seed);
      }
    }
  }

  private static Handler handler(Random random, Path file, LoggingFramework logback)
      throws IOException, ReflectiveOperationException {
    var kind = random.nextInt(8);
    if (kind < 3) {
      var bridge = logback.load("org.slf4j.bridge.SLF4JBridgeHandler");
      return (Handler) bridge.getConstructor().newInstance();
    }
    var formatter =
        List.of(new SimpleFormatter(), new XMLFormatter(), new Cutting(60), new Cutting(5000))
            .get(random.nextInt(4));
    var handler =
        switch (kind) {
          case 3 -> new StreamHandler(new FileOutputStream("/dev/null"), formatter);
          case 4 -> new MemoryHandler(new FileHandler(file.toString()), 10, Level.SEVERE);
          default -> new FileHandler(file.toString());
        };
    handler.setFormatter(formatter);
    handler.setLevel(random.nextInt(4) == 0 ? Level.WARNING : Level.ALL);
    return handler;
  }

  private static final class Cutting extends Formatter {
    private final int most;

    Cutting(int most) {
      this.most = most;
    }

    @Override
    public String format(LogRecord record) {
      return record.getMessage().substring(0, Math.min(most, record.getMessage().length()));
    }
  }

  private static void reset(Logger logger) {
    for (var handler : logger.getHandlers()) {
      logger.removeHandler(handler);
      handler.close();
    }
    logger.setFilter(null);
    logger.setLevel(null);
    logger.setUseParentHandlers(true);
  }

  private void judge(Reach reach, Path files, boolean isUnderstood, String configuration)
      throws IOException {
    var json = JsonMapper.shared().writeValueAsString(TEXT);
    var forms = List.of(TEXT, json, json.replace("/", "\\/"), TEXT.replace("&", "&amp;"));
    var isThere = false;
    try (var written = Files.list(files)) {
      for (var file : written.toList()) {
        isThere |= forms.stream().anyMatch(Files.readString(file)::contains);
      }
    }
    if (reach.isShown() || isUnderstood) {
      assertThat(reach.isShown()).as("shown with %s", configuration).isEqualTo(isThere);
    }
    shown += reach.isShown() ? 1 : 0;
    lost += isThere ? 0 : 1;
  }

  /** The first numbers of neighboring seeds are alike. */
  private static Random random(int seed) {
    return new Random(new Random(seed).nextLong());
  }

  private LoggingFramework logback() throws IOException, ReflectiveOperationException {
    var jars = Stream.of(LoggingFramework.jarsOf("logback")).map(Path::toString);
    var classPath = jars.collect(Collectors.joining(File.pathSeparator));
    var arguments = new ArrayList<>(List.of("-cp", classPath, "-d", folder.toString()));
    for (var source : OWN.lines().toList()) {
      var file = folder.resolve(source.substring(0, source.indexOf(' ')) + ".java");
      var imports =
          "package own; import ch.qos.logback.core.*; import ch.qos.logback.core.filter.*;"
              + " import ch.qos.logback.core.spi.*; public class ";
      arguments.add(Files.writeString(file, imports + source).toString());
    }
    var compiler = ToolProvider.getSystemJavaCompiler();
    assertThat(compiler.run(null, null, null, arguments.toArray(String[]::new))).isZero();
    return new LoggingFramework("logback", folder).useSlf4j();
  }

  /** Returns Logback's context. */
  private Object configure(LoggingFramework logback, String xml) throws Exception {
    var context =
        logback.load("org.slf4j.LoggerFactory").getMethod("getILoggerFactory").invoke(null);
    Reflected.call(context, "reset");
    var joran = logback.load("ch.qos.logback.classic.joran.JoranConfigurator");
    var configurator = joran.getConstructor().newInstance();
    Reflected.call(configurator, "setContext", context);
    var file = Files.writeString(folder.resolve("a.xml"), xml).toFile();
    joran.getMethod("doConfigure", File.class).invoke(configurator, file);
    return context;
  }
}
