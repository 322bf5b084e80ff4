package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EligibilityTest {

  @TempDir Path folder;

  @ParameterizedTest(name = "{0} with {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka     |                                             | true
          hikaricp  |                                             | false
          hikaricp  | brand:hikaricp                              | false
          kafka     | brand:kafka                                 | true
          tomcat    | brand:kafka                                 | false
          jvm       |                                             | false
          jvm       | unknown-servers=true                        | true
          named     | product=Mine                                | true
          jvm       | unknown-servers=true product=Mine           | false
          netty     |                                             | true
          netty     | main:org.gradle.launcher.GradleMain         | false
          netty     | main:org.gradle.launcher.GradleMain brand:netty | true
          tomcat    | main:org.gradle.launcher.GradleMain         | true
          jetty     | main:org.apache.hadoop.hbase.master.HMaster | false
          zookeeper | main:org.apache.hadoop.hbase.master.HMaster | false
          h2        | main:org.apache.hadoop.hbase.master.HMaster | true
          """)
  void a_started_server_may_report_or_not(String server, String setup, boolean mayReport)
      throws Exception {
    var jvm = new TableJvm(setup, folder);

    assertThat(eligibility(jvm).mayReport(jvm.start(server))).isEqualTo(mayReport);
  }

  @Test
  void a_guess_needs_an_open_port_and_a_known_server_does_not() throws Exception {
    var jvm = new TableJvm(null, folder);

    assertThat(eligibility(jvm).mayReport(jvm.load("netty"))).isFalse();
    assertThat(eligibility(jvm).mayReport(jvm.load("tomcat"))).isTrue();
  }

  private static Eligibility eligibility(TableJvm jvm) {
    return new Eligibility(jvm.profiles, jvm.settings, jvm.process);
  }
}
