package dev.usagetelemetry.it.demo;

import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A Kafka broker as the vendor Example Ltd would ship it. */
final class DemoBroker {

  private static final Pattern LOG_ENTRY = Pattern.compile("(?m)^(?=\\[\\d{4}-)");

  private final Kafka kafka;

  DemoBroker(String version, Path directory) throws IOException {
    kafka =
        Kafka.alone(version, directory)
            .variable("USAGE_TELEMETRY_COMPANY", "Example Ltd")
            .variable("USAGE_TELEMETRY_MORE_INFORMATION", "https://example.com/telemetry");
  }

  Kafka kafka() {
    return kafka;
  }

  /** The agent's entries in server.log that contain a text. */
  List<String> logged(String text) throws IOException {
    return LOG_ENTRY
        .splitAsStream(kafka.serverLog())
        .filter(entry -> entry.contains("(usage.telemetry)") && entry.contains(text))
        .map(String::strip)
        .toList();
  }

  /** Waits for the first such entry. */
  String awaitLogged(String text) throws IOException {
    Wait.until(text, () -> !logged(text).isEmpty());
    return logged(text).get(0);
  }
}
