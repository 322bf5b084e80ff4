package dev.usagetelemetry.it.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;

/** The sources of a server whose fields come and go, and its profile. */
public record VendorsProject(Path folder) {

  /** Writes a server with these numeric fields. */
  public void serverHas(String... fields) throws IOException {
    var sources = Files.createDirectories(folder.resolve("src/main/java/jobs"));
    Files.writeString(
        sources.resolve("Server.java"),
        "package jobs; public class Server { int %s; public void start() {} }"
            .formatted(String.join(", ", fields)));
  }

  /** Writes a profile that reads these fields. */
  public void profileReads(String... fields) throws IOException {
    Files.writeString(
        folder.resolve("job-server.json"),
        """
        {
          "id": "job-server", "product": "Job Server",
          "capture": { "server": { "on": "exit of jobs.Server.start()", "means": "started" } },
          "message": { "queues": { %s } }
        }
        """
            .formatted(
                Arrays.stream(fields)
                    .map(field -> "\"%s\": { \"count\": \"server.%1$s\" }".formatted(field))
                    .collect(Collectors.joining(", "))));
  }
}
