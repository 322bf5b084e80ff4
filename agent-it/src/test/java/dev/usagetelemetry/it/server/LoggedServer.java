package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A server whose log says that it is up. It runs in its own directory, and what it needs to start
 * is in {@code servers/ID/config}.
 */
abstract class LoggedServer implements RealServer {

  static final String TO_FILE = "log4j2.properties";
  static final String TO_FILE_AND_CONSOLE = "log4j2-console.properties";

  private static final String LOG = "server.log";

  private final String id;
  private final Run run;
  private final Path directory;
  private final String up;

  /**
   * Describes a server.
   *
   * @param id of its profile
   * @param up what its log says when it is up; empty if {@link #isUp} asks something else
   */
  LoggedServer(String id, Run run, Path directory, String up) {
    this.id = id;
    this.run = run;
    this.directory = directory;
    this.up = up;
  }

  @Override
  public final String id() {
    return id;
  }

  @Override
  public final String version() {
    return run.version();
  }

  final Run run() {
    return run;
  }

  final Path directory() {
    return directory;
  }

  /** Its distribution, or the folder with its jars. */
  final Path files() throws IOException {
    return ServerFiles.of(id, version());
  }

  final String classPath() throws IOException {
    return files() + "/*";
  }

  /** One of its configuration files, as it is in its folder. */
  final Path resource(String name) {
    return new ServerFolder(id).config(name);
  }

  /**
   * Writes a configuration file from the one of that name in its folder.
   *
   * @param file relative to its directory
   * @param values for what stands there as <code>${name}</code>; {@code directory} is one, too
   */
  final Path configure(String file, Map<String, ?> values) throws IOException {
    var to = directory.resolve(file);
    var text = Files.readString(resource(to.getFileName().toString()));
    text = text.replace("${directory}", directory.toString());
    for (var value : values.entrySet()) {
      text = text.replace("${" + value.getKey() + "}", value.getValue().toString());
    }
    Files.createDirectories(to.getParent());
    return Files.writeString(to, text);
  }

  /** A command that runs in its directory. */
  final JavaCommand java() {
    return withStockOptions(new JavaCommand(directory))
        .option("-Dserver.log=" + directory.resolve(LOG));
  }

  /**
   * The same for a server that uses Log4j 2.
   *
   * @param logging {@link #TO_FILE} or {@link #TO_FILE_AND_CONSOLE}, as its distribution does
   */
  final JavaCommand java(String logging) {
    return java().option("-Dlog4j2.configurationFile=" + Resource.file("/logging/" + logging));
  }

  /**
   * Adds its JDK and the options of its distribution's own scripts, if there is a file {@code
   * config/jvm.options}.
   */
  final JavaCommand withStockOptions(JavaCommand command) {
    var options = resource("jvm.options");
    // They open modules, and Java 8 reads no file of options.
    return !Files.exists(options) || run.feature() == 8
        ? command.on(run.jdk())
        : command.on(run.jdk()).option("@" + options);
  }

  /** A main class from its jars, unless a server overrides this. */
  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return command.on(run.jdk()).mainLine(classPath(), line);
  }

  /**
   * Starts a client with its libraries.
   *
   * @param program name of a class in {@code servers/ID/programs}
   */
  final ClientProgram client(String program, String... arguments) throws IOException {
    return ClientProgram.start(directory, classPath(), id + "/" + program + ".java", arguments);
  }

  /** Whether it is up by now: its log says so, or what a server overrides this with. */
  boolean isUp(JavaProcess process) {
    return log(process).contains(up);
  }

  @Override
  public final void awaitUp(JavaProcess process) {
    Wait.until(id + " to be up", () -> !process.isAlive() || isUp(process));
    if (!process.isAlive()) {
      throw new AssertionError("The process ended: " + process.console() + log(process));
    }
  }

  /** A file in its directory, or the console of a server that writes none. */
  @Override
  public String log(JavaProcess process) {
    return Files.exists(directory.resolve(LOG)) ? read(LOG) : process.console();
  }

  /**
   * A log file in its directory; empty if the server has not logged yet. It includes what the
   * server has moved to a file such as {@code server.log.2027-01-07}, if a test runs over midnight.
   */
  final String read(String file) {
    var log = directory.resolve(file);
    if (!Files.exists(log)) {
      return "";
    }
    try (var days = Files.newDirectoryStream(log.getParent(), log.getFileName() + ".????-??-??")) {
      var text = new StringBuilder();
      for (var day : days) {
        text.append(Files.readString(day));
      }
      return text + Files.readString(log);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
