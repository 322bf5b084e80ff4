package dev.usagetelemetry.it.demo;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Executors;

/**
 * The demo: runs real Kafka brokers with the agent, and shows what the operator and the vendor see.
 * The scenes play at the same time, since a broker mostly waits, and are told in order. Each stops
 * what it starts.
 */
public final class Demo {

  private Demo() {}

  /** Runs the demo, and fails if a scene does not go as it says. */
  public static void main(String[] unused) throws Exception {
    var directory = Files.createTempDirectory(Built.target(), "demo");
    var operator = new OperatorScenes(directory, TestedVersions.newest("kafka"));
    var vendor = new VendorScenes(directory);
    System.out.println("\n>>> Fetching Apache Kafka, and starting three brokers and a collector");

    var threads = Executors.newCachedThreadPool();
    var playing =
        List.of(
            threads.submit(operator::sending),
            threads.submit(operator::optingOut),
            threads.submit(vendor::oneBroker),
            threads.submit(vendor::fleet));
    threads.shutdown();
    var summary = new StringBuilder();
    for (var each : playing) {
      var scene = each.get();
      System.out.print(scene.story());
      summary.append(scene.summary());
    }
    System.out.println("\n>>> All has stopped. The logs are in " + directory);
    System.out.println("\n>>> Summary\n\n" + summary);
  }
}
