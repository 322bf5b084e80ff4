package dev.usagetelemetry.it.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** The sources of a server whose fields come and go, and its profile. */
public record VendorsProject(Path folder) {

  /** Writes {@code platform.jar}, which the server is compiled against but does not ship. */
  public void writePlatform() throws IOException {
    var classes = Files.createDirectories(folder.resolve("platform"));
    var source =
        Files.writeString(
            classes.resolve("Platform.java"),
            "package api; public class Platform { public int workers; }");
    var jar = folder.resolve("platform.jar");
    run("javac", "--release", "17", "-d", classes.toString(), source.toString());
    run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), "api");
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  /** Writes a server with these numeric fields. */
  public void serverHas(String... fields) throws IOException {
    var sources = Files.createDirectories(folder.resolve("src/main/java/jobs"));
    Files.writeString(
        sources.resolve("Server.java"),
        """
        package jobs;
        public class Server extends api.Platform { int %s; public void start() {} void run(Task task) {} }
        interface Task {}
        class NightlyBackup implements Task {}
        """
            .formatted(String.join(", ", fields)));
  }

  /** Writes a profile that reads these fields and the platform's, and counts tasks by class. */
  public void profileReads(String... fields) throws IOException {
    Files.writeString(
        folder.resolve("job-server.json"),
        """
        {
          "id": "job-server", "product": "Job Server",
          "capture": { "server": { "on": "exit of jobs.Server.start()", "means": "started" },
            "tasks": { "on": "entry of jobs.Server.run(jobs.Task)", "take": "argument 1.class", "keep": "count" } },
          "message": { "queues": { %s },
            "configuration": { "workerCount": { "count": "server.workers" } },
            "tasks": { "tally": "tasks", "of": "subtypes of jobs.Task in jobs" } }
        }
        """
            .formatted(
                Arrays.stream(fields)
                    .map(field -> "\"%s\": { \"count\": \"server.%1$s\" }".formatted(field))
                    .collect(Collectors.joining(", "))));
  }

  /** Adds a second place to the profile's counter of tasks. */
  public void profileAlsoCountsAt(String place) throws IOException {
    var profile = folder.resolve("job-server.json");
    var first = "\"entry of jobs.Server.run(jobs.Task)\"";
    Files.writeString(
        profile, Files.readString(profile).replace(first, "[%s, \"%s\"]".formatted(first, place)));
  }
}
