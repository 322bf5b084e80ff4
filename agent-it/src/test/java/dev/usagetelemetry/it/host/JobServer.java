package dev.usagetelemetry.it.host;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Builds the example job server of docs/profiles.md, and its profile, from that page. */
public final class JobServer {

  private static final String IMPORTS =
      """
      import java.util.*;
      import java.util.concurrent.*;
      import java.util.concurrent.atomic.*;

      enum Mode { RUNNING, PAUSED }
      """;

  /** The page omits this part, since the agent does not read it. */
  private static final String MAIN =
      """
        public static void main(String[] arguments) throws Exception {
          var server = new JobServer();
          server.queues.put("mails", new Queue("mails", Mode.RUNNING, new AtomicInteger(3)));
          server.queues.put("bills", new Queue("bills", Mode.PAUSED, new AtomicInteger()));
          server.boot();
          new CountDownLatch(1).await(10, TimeUnit.MINUTES);
        }
      """;

  private static final String CLUSTER = "5b1f3c52-8f0e-4b57-9d2c-6a0f7c1e4d39";

  private JobServer() {}

  /** Puts job-server.jar and job-server.json into a folder, and the jar also into lib. */
  public static void buildInto(Path folder, Terminal terminal) throws IOException {
    var page =
        FencedBlock.in(Built.documents().resolve("profiles.md")).stream()
            .filter(block -> block.heading().equals("An example"))
            .toList();
    Files.writeString(folder.resolve("JobServer.java"), program(page.get(0).text()));
    Files.writeString(folder.resolve("job-server.json"), page.get(1).text());
    terminal.run(
        """
        javac --release 17 -d classes JobServer.java
        echo 'Implementation-Version: 2.4.1' > manifest
        jar -c -f job-server.jar -m manifest -e com.example.jobs.JobServer -C classes .
        mkdir lib
        cp job-server.jar lib
        """);
  }

  private static String program(String onThePage) {
    return onThePage
        .replaceFirst("\n\n", "\n" + IMPORTS)
        .replace("  public void boot()", MAIN + "  public void boot()")
        .replace("{ /* random, the same on all nodes */ }", "{ return \"" + CLUSTER + "\"; }")
        .replace("self() { ... }", "self() { return new Node(\"one\", true); }")
        .replace("leader() { ... }", "leader() { return Optional.of(new Node(\"two\", true)); }")
        .replace(
            "nodes() { ... }",
            "nodes() { return List.of(self(), leader().get(), new Node(\"three\", false)); }");
  }
}
