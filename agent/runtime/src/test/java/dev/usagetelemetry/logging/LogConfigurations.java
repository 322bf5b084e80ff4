package dev.usagetelemetry.logging;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Generates one configuration of Logback or Log4j 2, whose files are all in one folder. */
final class LogConfigurations {

  private static final List<String> PATTERNS =
      List.of(
          "%d %-5p [%t] %c: %m%n",
          "%m%n",
          "%d %p%n",
          "%.40m%n",
          "%.-60m%n",
          "%.5000m%n",
          "%.-" + (LogConfigurationsTest.TEXT.length() - 1) + "m%n");

  private final Random random;
  private final Path folder;
  private final StringBuilder appenders = new StringBuilder();
  private int count;
  private int queues;
  private boolean isUnderstood = true;

  LogConfigurations(Random random, Path folder) {
    this.random = random;
    this.folder = folder;
  }

  /** Whether it has only parts that the agent claims to understand. */
  boolean isUnderstood() {
    return isUnderstood;
  }

  String logback() {
    var turbo =
        sometimes(
            12,
            () ->
                unknown(
                    "<turboFilter class='ch.qos.logback.classic.turbo.DuplicateMessageFilter'>"
                        + "<allowedRepetitions>0</allowedRepetitions></turboFilter>"));
    var own = sometimes(3, () -> logger("logger", some(this::logbackReference)));
    var root = "<root level='%s'>%s</root>".formatted(level(), some(this::logbackReference));
    return "<configuration><statusListener class='ch.qos.logback.core.status.NopStatusListener'/>"
        + (turbo + appenders + own + root + "</configuration>");
  }

  private String logbackReference() {
    var name = "a" + count++;
    var file = "<file>" + folder.resolve(name) + "</file>" + logbackEncoder();
    var filters = sometimes(3, () -> some(this::logbackFilter));
    var rest =
        switch (random.nextInt(10)) {
          case 0, 1 ->
              "'ch.qos.logback.classic.AsyncAppender'>"
                  + sometimes(4, () -> "<discardingThreshold>9999</discardingThreshold>")
                  + queuedLogbackReference();
          case 2 -> "'ch.qos.logback.core.read.ListAppender'>";
          case 3 -> unknown(one("'own.DroppingAppender'>", "'own.PassingAppender'>")) + file;
          case 4 -> buffered("'own.ConfiguredAppender'>") + file;
          case 5 -> "'ch.qos.logback.core.FileAppender'><file>/dev/null</file>" + logbackEncoder();
          default -> "'ch.qos.logback.core.FileAppender'>" + file;
        };
    appenders.append("<appender name='%s' class=%s%s</appender>\n".formatted(name, rest, filters));
    return "<appender-ref ref='" + name + "'/>";
  }

  private String queuedLogbackReference() {
    queues++;
    var reference = logbackReference();
    queues--;
    return reference;
  }

  /** Nobody flushes a buffer behind a queue until the test stops Logback. */
  private String buffered(String appender) {
    return queues > 0 ? unknown(appender) : appender;
  }

  private String logbackEncoder() {
    return switch (random.nextInt(8)) {
      case 0 -> "<encoder class='ch.qos.logback.classic.encoder.JsonEncoder'/>";
      case 1 -> "<encoder><pattern>%replace(%m){'[0-9]', '*'}%n</pattern></encoder>";
      default -> "<encoder><pattern>" + pattern() + "</pattern></encoder>";
    };
  }

  private String logbackFilter() {
    var known = "<filter class='ch.qos.logback.classic.filter.%s'><level>%s</level>%s</filter>";
    return switch (random.nextInt(4)) {
      case 0 -> unknown("<filter class='own." + one("ThresholdFilter", "PassingFilter") + "'/>");
      case 1 -> known.formatted("LevelFilter", level(), "<onMatch>" + decision() + "</onMatch>");
      default -> known.formatted("ThresholdFilter", level(), "");
    };
  }

  String log4j2() {
    var own = sometimes(3, () -> logger("Logger", log4j2Uses()));
    var root = "<Root level='%s'>%s</Root>".formatted(level(), log4j2Uses());
    return "<Configuration status='OFF'>%s<Appenders>%s</Appenders><Loggers>%s</Loggers>"
            .formatted(sometimes(6, this::log4j2Filter), appenders, own + root)
        + "</Configuration>";
  }

  private String log4j2Uses() {
    return sometimes(6, this::log4j2Filter) + some(this::log4j2Reference);
  }

  private String log4j2Reference() {
    return "<AppenderRef ref='%s' %s>%s</AppenderRef>"
        .formatted(
            log4j2Appender(),
            sometimes(4, () -> "level='" + level() + "'"),
            sometimes(6, this::log4j2Filter));
  }

  private String log4j2Appender() {
    var name = "a" + count++;
    var filters = sometimes(4, () -> "<Filters>" + some(this::log4j2Filter) + "</Filters>");
    var head = " name='" + name + "'";
    var appender =
        switch (random.nextInt(14)) {
          case 0, 1 -> "<Async" + head + ">" + log4j2Reference() + filters + "</Async>";
          case 2 -> "<CountingNoOp" + head + "/>";
          case 3 ->
              "<Failover%s primary='%s'><Failovers><AppenderRef ref='%s'/></Failovers></Failover>"
                  .formatted(head, log4j2Appender(), log4j2Appender());
          case 4 ->
              "<Routing%s><Routes pattern='k'><Route ref='%s' %s/></Routes></Routing>"
                  .formatted(head, log4j2Appender(), one("", "key='k'", "key='other'"));
          case 5 -> "<File" + head + " fileName='/dev/null'>" + log4j2Layout() + "</File>";
          default -> {
            var kind = one("File", "RandomAccessFile");
            yield "<%s%s fileName='%s'>%s</%s>"
                .formatted(kind, head, folder.resolve(name), log4j2Layout() + filters, kind);
          }
        };
    appenders.append(appender).append('\n');
    return name;
  }

  private String log4j2Layout() {
    return switch (random.nextInt(8)) {
      case 0 -> "<JsonTemplateLayout maxStringLength='" + one("60", "5000") + "'/>";
      case 1 -> "<PatternLayout pattern='%maxLen{%m}{" + one("60", "5000") + "}%n'/>";
      default -> "<PatternLayout pattern='" + pattern() + "'/>";
    };
  }

  private String log4j2Filter() {
    var outcomes = " onMatch='" + decision() + "' onMismatch='" + decision() + "'/>";
    return switch (random.nextInt(5)) {
      case 0 -> unknown("<TimeFilter start='00:00:00' end='23:59:59'" + outcomes);
      case 1 -> "<RegexFilter regex='(?s).*telemetry.*'" + outcomes;
      default -> "<ThresholdFilter level='" + level() + "'/>";
    };
  }

  private String logger(String element, String content) {
    return "<%s name='%s' level='%s' additivity='%s'>%s</%s>"
        .formatted(
            element,
            one("usage", LogRoute.LOGGER),
            level(),
            random.nextBoolean(),
            content,
            element);
  }

  private String pattern() {
    return random.nextBoolean() ? PATTERNS.get(0) : PATTERNS.get(random.nextInt(PATTERNS.size()));
  }

  private String level() {
    return one("DEBUG", "INFO", "INFO", "INFO", "WARN");
  }

  private String decision() {
    return one("ACCEPT", "NEUTRAL", "DENY");
  }

  private String unknown(String part) {
    isUnderstood = false;
    return part;
  }

  private String some(Supplier<String> part) {
    return part.get() + sometimes(3, part);
  }

  private String sometimes(int oneIn, Supplier<String> part) {
    return random.nextInt(oneIn) == 0 ? part.get() : "";
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
