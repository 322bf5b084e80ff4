package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.cost.TomcatFootprints;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;

/** Measures what the first message adds to a Tomcat, for {@code mvn verify -Dmeasure=message}. */
public final class MessageCost {

  /** Odd, for the median. */
  private static final int STARTS = 3;

  private MessageCost() {}

  public static void main(String[] arguments) throws Exception {
    var directory = Files.createTempDirectory(Built.target(), "message-cost");
    var tomcat =
        new TomcatFootprints(directory, () -> new JavaCommand(directory).withJvmDefaults());
    var empty = median(tomcat::withEmptyAgent);
    var exporter = ComparedAgent.JMX_EXPORTER.title();
    var table =
        "| Tomcat %s, embedded, on JDK %d | classes | metaspace | resident memory |\n|---|---|---|---|\n"
                .formatted(EmbeddedServer.VERSION, Built.jdkFeatureRelease())
            + row("this agent, before its first message", tomcat::beforeMessage, empty)
            + row("this agent, opted out, after a message", tomcat::afterOptedOutMessage, empty)
            + row("this agent, after a message over HTTPS", tomcat::afterMessageOverHttps, empty)
            + row(exporter + ", after a scrape over HTTP", () -> afterScrape(tomcat), empty);
    System.out.print("\n" + table);
    PerformancePage.write("message", table);
  }

  private static Footprint afterScrape(TomcatFootprints tomcat) throws IOException {
    var address = ComparedAgent.address();
    var metrics = URI.create("http://" + address + "/metrics").toURL();
    return tomcat.after(
        server -> {
          try (var answer = metrics.openConnection(Proxy.NO_PROXY).getInputStream()) {
            answer.readAllBytes();
          }
        },
        ComparedAgent.exporterAt(address));
  }

  private static String row(String title, Callable<Footprint> start, Footprint empty)
      throws Exception {
    var added = median(start).minus(empty);
    return String.format(
        Locale.ROOT,
        "| %s | %+,d | %+.1f MB | %+.0f MB |\n",
        title,
        added.classes(),
        added.metaspaceKb() / 1024,
        added.residentKb() / 1024.0);
  }

  private static Footprint median(Callable<Footprint> start) throws Exception {
    var all = new ArrayList<Footprint>();
    for (var count = 0; count < STARTS; count++) {
      all.add(start.call());
    }
    System.out.println(all);
    return new Footprint(
        (long) median(all, Footprint::classes),
        median(all, Footprint::metaspaceKb),
        (long) median(all, Footprint::residentKb));
  }

  private static double median(List<Footprint> all, ToDoubleFunction<Footprint> figure) {
    return all.stream().mapToDouble(figure).sorted().toArray()[all.size() / 2];
  }
}
