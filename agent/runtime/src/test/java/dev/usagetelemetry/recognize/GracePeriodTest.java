package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GracePeriodTest {

  @TempDir Path folder;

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
}
