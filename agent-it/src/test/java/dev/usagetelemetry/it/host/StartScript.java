package dev.usagetelemetry.it.host;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * A shell script that starts the event store, with all its files in a folder that every user may
 * use. Closing it kills what still runs of it, in whichever session and of whichever user.
 */
public final class StartScript implements AutoCloseable {

  private static final String JAVA = Built.jdk().resolve("bin/java").toString();

  private final Path directory;
  private final StringBuilder text = new StringBuilder("#!/bin/sh\n");

  /** Copies the jars and the profile, since another user may not read the project's folder. */
  public StartScript(Path directory) throws IOException {
    this.directory = directory;
    allow(directory, "rwxrwxrwx");
    allow(Files.copy(Built.agent(), agent()), "rw-r--r--");
    allow(Files.copy(Built.jar("event-store.jar"), directory.resolve("store.jar")), "rw-r--r--");
    allow(Files.copy(EventStore.profile(), profile()), "rw-r--r--");
  }

  private static void allow(Path file, String permissions) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  public Path agent() {
    return directory.resolve("agent.jar");
  }

  public Path profile() {
    return directory.resolve("profile.json");
  }

  /** The option for an agent of the script's own, which reports after a second. */
  public String agentReportingTo(Receiver receiver) {
    return "-javaagent:%s=profiles=%s,first-report=PT1S,interval=PT1S,endpoint=%s"
        .formatted(agent(), profile(), receiver.url());
  }

  /** The command line of one server, without quotes. */
  public String server(String name, String options) {
    return "%s -Xmx64m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC %s -jar %s --db=%s"
        .formatted(JAVA, options, directory.resolve("store.jar"), directory.resolve(name + "/db"));
  }

  /** What that server has logged. */
  public String log(String name) throws IOException {
    return new EventStore(directory.resolve(name)).log();
  }

  public StartScript line(String line) {
    text.append(line).append('\n');
    return this;
  }

  /** Runs the script as it is. */
  public JavaCommand byHand() throws IOException {
    var file = Files.writeString(directory.resolve("start.sh"), text);
    allow(file, "rwxr-xr-x");
    return new JavaCommand(directory).program(file);
  }

  /**
   * Runs it under one of the agent's commands.
   *
   * @param prefix runs that command, if it is not empty
   */
  public JavaCommand under(List<String> prefix, String... tool) throws IOException {
    return byHand()
        .under(prefix.toArray(String[]::new))
        .under(JAVA, "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + directory)
        .under("-jar", agent().toString())
        .under(tool)
        .under("--")
        .variable("USAGE_TELEMETRY_PROFILES", profile().toString());
  }

  public JavaCommand under(String... tool) throws IOException {
    return under(List.of(), tool);
  }

  /** The processes that name a file of this folder. */
  public List<ProcessHandle> running() {
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").contains(directory + "/"))
        .toList();
  }

  @Override
  public void close() {
    running().forEach(ProcessHandle::destroyForcibly);
  }
}
