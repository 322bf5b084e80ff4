package dev.usagetelemetry.logging;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.reflect.Reflected;
import dev.usagetelemetry.wiring.AllLoadedClasses;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.bytebuddy.agent.ByteBuddyAgent;

/**
 * A real logging framework in its own class loader, as in a server. The build provides the jars,
 * and {@code src/test/resources/logging} the configurations.
 */
final class LoggingFramework implements AutoCloseable {

  /** The classes of this JVM, as the agent sees them. */
  static final JvmClasses LOADED = new AllLoadedClasses(ByteBuddyAgent.install());

  private static final Map<String, String> JARS =
      Map.of(
          "logback",
          "slf4j-api logback-core logback-classic jul-to-slf4j",
          "log4j2",
          "slf4j-api log4j-api log4j-core log4j-slf4j2-impl log4j-layout-template-json disruptor",
          "reload4j",
          "slf4j-api slf4j-reload4j reload4j",
          "slf4j-simple",
          "slf4j-api slf4j-simple",
          "slf4j-jdk14",
          "slf4j-api slf4j-jdk14",
          "slf4j-alone",
          "slf4j-api",
          "log4j1-bridge",
          "log4j-1.2-api log4j-api log4j-core",
          "handlers",
          "jboss-logmanager wildfly-common tomcat-juli",
          "logmanager3",
          "jboss-logmanager-3 smallrye-common-constraint smallrye-common-net smallrye-common-os",
          "jboss",
          "jboss-logging");

  static {
    openStreams();
  }

  private final Path folder;
  private final URLClassLoader loader;

  /** Writes what it gets at INFO to a file. */
  LoggingFramework(String name, Path folder) throws IOException {
    this(name, folder, "INFO");
  }

  /** Writes what it gets at this level to a file. */
  LoggingFramework(String name, Path folder, String level) throws IOException {
    this(
        name,
        folder,
        level,
        name.equals("logback") ? "<appender-ref ref='FILE'/>" : "<AppenderRef ref='FILE'/>");
  }

  /**
   * Creates a framework that no server has used yet.
   *
   * @param level of the root logger
   * @param root what the configuration says in the root logger: its appenders
   */
  LoggingFramework(String name, Path folder, String level, String root) throws IOException {
    this.folder = folder;
    List<URL> urls = new ArrayList<>(List.of(folder.toUri().toURL()));
    for (var jar : jarsOf(name)) {
      urls.add(jar.toUri().toURL());
    }
    writeConfigurations(level, root);
    loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  /** Writes the files that a framework reads when it starts, or is told to read again. */
  void writeConfigurations(String level, String root) throws IOException {
    try (var files = Files.newDirectoryStream(Path.of("src/test/resources/logging"))) {
      for (var file : files) {
        // A file of properties would take the backslashes of Windows for escapes.
        var text =
            Files.readString(file)
                .replace("@folder@", folder.toString().replace('\\', '/'))
                .replace("@device@", Redirect.DISCARD.file().getPath());
        Files.writeString(
            folder.resolve(file.getFileName()),
            text.replace("@level@", level).replace("@root@", root));
      }
    }
  }

  /** As the agent does for every server. */
  static void openStreams() {
    Modules.open(ByteBuddyAgent.install(), PrintStream.class);
  }

  static Path[] jarsOf(String framework) {
    return Stream.of(JARS.get(framework).split(" "))
        .map(name -> Path.of("target/test-libraries", name + ".jar"))
        .toArray(Path[]::new);
  }

  URLClassLoader loader() {
    return loader;
  }

  /** Loads a class that a started server would already have loaded. */
  Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, true, loader);
  }

  /** Initializes SLF4J, as the first log line of a server does. */
  LoggingFramework useSlf4j() throws ReflectiveOperationException {
    load("org.slf4j.LoggerFactory").getMethod("getILoggerFactory").invoke(null);
    return this;
  }

  /** Logs like the server's own code, whose class loader is the key of its Log4j context. */
  LoggingFramework useLog4j() throws ReflectiveOperationException {
    var context =
        load("org.apache.logging.log4j.LogManager")
            .getMethod("getContext", ClassLoader.class, boolean.class)
            .invoke(null, loader, false);
    var logger = Reflected.call(context, "getLogger", "server");
    load("org.apache.logging.log4j.Logger")
        .getMethod("info", String.class)
        .invoke(logger, "started");
    return this;
  }

  /** Initializes Log4j 1 without SLF4J. */
  LoggingFramework useLog4j1() throws ReflectiveOperationException {
    load("org.apache.log4j.Logger").getMethod("getRootLogger").invoke(null);
    return this;
  }

  /** The server log on top of the framework. */
  ServerLog log(LogRoute... order) {
    return log(loader, order);
  }

  static ServerLog log(ClassLoader server, LogRoute... order) {
    return new ServerLog(
        server, null, new CapturedObjects(), List.of(order), LOADED, SwallowedErrors.discarding());
  }

  /**
   * Adds a line to each log file, as a started server has done. Without {@code /proc}, an empty
   * file cannot be told from the null device.
   */
  void fillLogs() throws IOException {
    try (var logs = Files.newDirectoryStream(folder, "*.log")) {
      for (var log : logs) {
        Files.writeString(log, "started\n", StandardOpenOption.APPEND);
      }
    }
  }

  /** What the appender FILE has written. */
  Path file() {
    return folder.resolve("server.log");
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
