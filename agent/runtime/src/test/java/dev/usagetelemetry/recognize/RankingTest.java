package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RankingTest {

  @TempDir Path folder;

  @ParameterizedTest(name = "{0} over {1} with {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # by rank
          kafka       | micronaut   |
          spring-boot | tomcat      |
          tomcat      | jvm         |
          jvm         | hikaricp    |
          # over a listed part, whatever its rank
          solr        | zookeeper   |
          tomcat      | h2          |
          spring-boot | kafka       |
          named       | helidon     | product=Mine
          # over a guess of the same rank
          undertow    | netty       |
          jetty       | pekko-http  |
          # a short profile over every built-in one
          shop        | wildfly     | short:shop
          # an operator's own profile over the named server, even with the id of its part
          netty       | named       | product=Mine product:netty
          """)
  void one_server_outranks_another(String higher, String lower, String setup) throws Exception {
    var jvm = new TableJvm(setup, folder);
    var ranking = new Ranking(jvm.profiles, List.of());

    assertThat(ranking.outranks(jvm.load(higher), jvm.load(lower))).isTrue();
    assertThat(ranking.outranks(jvm.load(lower), jvm.load(higher))).isFalse();
  }

  @ParameterizedTest(name = "{0} with {2}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # a server that outranks all others
          tomcat spring-boot h2 | spring-boot |
          spring-boot h2 tomcat | spring-boot |
          # a tie
          kafka cassandra       | kafka       |
          cassandra kafka       | cassandra   |
          own shop              | own         | short:shop product:own
          # a cycle: H2 over Micronaut over Tomcat over H2
          h2 tomcat micronaut   | micronaut   |
          tomcat h2 micronaut   | micronaut   |
          h2 micronaut tomcat   | tomcat      |
          micronaut tomcat h2   | h2          |
          """)
  void the_order_of_the_starts_decides_and_that_of_the_map_does_not(
      String starts, String winner, String setup) throws Exception {
    var ids = List.of(starts.split(" ", -1));
    for (var first = 0; first < ids.size(); first++) {
      var jvm = new TableJvm(setup, folder);
      jvm.load(ids.get(first));
      for (var id : ids) {
        jvm.start(id);
      }

      assertThat(jvm.choice().best().profile()).isEqualTo(winner);
    }
  }

  @Test
  void before_any_start_status_names_the_first_id_among_equals() throws Exception {
    var jvm = new TableJvm(null, folder);
    jvm.load("kafka");
    jvm.load("cassandra");
    jvm.load("activemq");
    jvm.load("tomcat-jdbc");

    assertThat(jvm.choice().bestKnown().profile()).isEqualTo("activemq");
  }
}
