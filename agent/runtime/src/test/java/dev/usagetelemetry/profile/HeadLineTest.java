package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeadLineTest {

  /** Neo4j hands out its logger, and its profile finds it with an expression. */
  @Test
  void finds_each_head_in_the_index_unless_its_log_is_an_expression() throws Exception {
    var index = new StringBuilder();
    for (var id : BuiltInProfiles.ids()) {
      index.append(HeadLine.write(BuiltInProfiles.read(id).head())).append('\n');
    }
    for (var id : BuiltInProfiles.ids()) {
      assertThat(HeadLine.find(id, index.toString()))
          .isEqualTo(id.equals("neo4j") ? null : BuiltInProfiles.read(id).head());
    }
  }

  @Test
  void finds_only_the_exact_id() throws Exception {
    var index = HeadLine.write(BuiltInProfiles.read("kafka-connect").head()) + "\n";
    assertThat(HeadLine.find("kafka", index)).isNull();
    assertThat(HeadLine.find("connect", index)).isNull();
    assertThat(HeadLine.find("kafka-connect", index)).isNotNull();
  }
}
