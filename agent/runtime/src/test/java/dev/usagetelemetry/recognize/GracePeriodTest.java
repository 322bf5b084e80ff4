package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Hook;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GracePeriodTest {

  @TempDir Path folder;
  @TempDir Path emptyFolder;

  @ParameterizedTest(name = "{0} beside the classes of {1}, with {3}: {2} s")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tomcat     |             |   0 |
          tomcat     | jetty       |   0 |
          tomcat     | hikaricp    |   0 |
          tomcat     | spring-boot |  60 |
          tomcat     | spring-boot |   0 | brand:tomcat
          zookeeper  | solr        |  60 |
          tomcat     |             |   5 | short:shop
          tomcat     | shop        |  60 | short:shop
          own        |             |   0 | short:shop product:own
          netty      |             |  10 |
          pekko-http |             |  10 |
          netty      | grpc        | 600 |
          jvm        |             |  60 | unknown-servers=true
          jvm        | tomcat      | 600 | unknown-servers=true
          named      |             |  60 | product=Mine first-report=60s
          named      |             |   5 | product=Mine first-report=59s
          named      | tomcat      | 600 | product=Mine first-report=1s
          """)
  void the_best_server_waits_for_a_better_one(
      String started, String loaded, int seconds, String setup) throws Exception {
    var jvm = new TableJvm(setup, folder);
    var best = jvm.start(started);
    if (loaded != null) {
      jvm.load(loaded);
    }

    assertThat(Duration.ofNanos(jvm.choice().gracePeriodOf(best).nanos())).hasSeconds(seconds);
  }

  @ParameterizedTest(name = "with {0}: {1}")
  @CsvSource({"product=Mine, USUAL", "product=Mine product:glassfish, OF_OUTRANKED_GUESS"})
  void a_server_that_signals_a_stop_before_any_start_is_awaited_only_if_it_is_not_built_in(
      String setup, GracePeriod period) throws Exception {
    var jvm = new TableJvm(setup, folder);
    var best = jvm.start("named");
    var stopped = jvm.load("glassfish");
    for (var hook : new TableJvm(null, emptyFolder).profiles.get("glassfish").hooks()) {
      if (hook.meaning() != Hook.Meaning.STARTED) {
        stopped.acceptSignal(hook);
      }
    }

    assertThat(jvm.choice().gracePeriodOf(best)).isEqualTo(period);
  }
}
