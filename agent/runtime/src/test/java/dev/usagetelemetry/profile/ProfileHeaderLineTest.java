package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProfileHeaderLineTest {

  /** Neo4j hands out its logger, and its profile finds it with an expression. */
  @Test
  void finds_each_header_in_the_index_unless_its_log_is_an_expression() throws Exception {
    var index = new StringBuilder();
    for (var id : BuiltInProfiles.ids()) {
      index.append(ProfileHeaderWriter.write(BuiltInProfiles.read(id).header())).append('\n');
    }
    for (var id : BuiltInProfiles.ids()) {
      assertThat(ProfileHeaderLine.find(id, index.toString()))
          .isEqualTo(id.equals("neo4j") ? null : BuiltInProfiles.read(id).header());
    }
  }

  @Test
  void finds_only_the_exact_id() throws Exception {
    var index = ProfileHeaderWriter.write(BuiltInProfiles.read("kafka-connect").header()) + "\n";
    assertThat(ProfileHeaderLine.find("kafka", index)).isNull();
    assertThat(ProfileHeaderLine.find("connect", index)).isNull();
    assertThat(ProfileHeaderLine.find("kafka-connect", index)).isNotNull();
  }
}
