package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs private commands beside a collector that has today's file open. */
class TodayIT {

  private static final String VERSION = "9.0.77";

  @TempDir Path folder;

  @Test
  void query_and_publish_have_todays_message_or_say_that_it_is_missing() throws Exception {
    var data = "--data=" + folder.resolve("data");
    var page = folder.resolve("page");
    try (var collector = RunningCollector.start(folder.resolve("data"), "--min-group=1")) {
      var message = "{\"version\": \"%s\", \"uptime\": \"3.01:00:00\"}".formatted(VERSION);
      assertThat(collector.post("tomcat", message.getBytes(UTF_8)).status()).isEqualTo(204);

      var query = RunningCollector.attempt("query", "versions", data, "--min-group=1").said();
      var publish = RunningCollector.command("publish", data, "--min-group=1", "--to=" + page);

      var html = Files.readString(page.resolve("index.html"));
      var missing = "messages are missing, because the running collector";
      if (OS.current() == OS.WINDOWS && !query.contains(VERSION)) {
        assertThat(new String[] {query, publish, html}).allMatch(text -> text.contains(missing));
      } else {
        assertThat(new String[] {query, html})
            .allMatch(text -> text.contains(VERSION) && !text.contains(missing));
      }
      assertThat(collector.post("tomcat", message.getBytes(UTF_8)).status()).isEqualTo(204);
    }
  }
}
