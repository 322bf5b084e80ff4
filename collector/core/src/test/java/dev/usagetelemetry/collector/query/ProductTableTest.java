package dev.usagetelemetry.collector.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks the table that has all fields of one product. */
class ProductTableTest {

  @TempDir Path folder;

  /** The first server has given up STOMP, the second has only STOMP, and the third has both. */
  @Test
  void a_question_about_two_fields_of_the_active_installations_needs_no_join() throws Exception {
    var product = JobMq.in(folder, JobMq.withStoredKeys());
    product.store(JobMq.TODAY.minusDays(2), List.of(server(1, 5, 0), server(2, 5, 0)));
    product.store(
        JobMq.TODAY.minusDays(1), List.of(server(1, 0, 5), server(2, 5, 0), server(3, 5, 5)));

    var answer =
        product.ask(
            """
            SELECT count(*), count(DISTINCT installation), min(node)::VARCHAR FROM "job-mq"
            WHERE active AND "logins.Stomp" > 0 AND "logins.Mqtt" = 0
            """,
            1);

    assertThat(answer.rows()).containsExactly(List.of(1L, 1L, id(2).toString()));
  }

  @Test
  void the_parts_of_a_cluster_with_stored_keys_add_up_to_one_installation() throws Exception {
    var schema = JobMq.withStoredKeys();
    schema.withObject("/properties/configuration/properties/clusterSize").put("type", "integer");
    var product = JobMq.in(folder, schema);
    var member = "{\"configuration\": {\"clusterSize\": 3},";
    var messages = Stream.of(1, 2, 3).map(node -> server(node, 0, 0).replaceFirst("\\{", member));
    product.store(
        JobMq.TODAY.minusDays(1), Stream.concat(messages, Stream.of(server(4, 0, 0))).toList());

    var answer = product.ask("SELECT round(sum(installations)) FROM \"job-mq\" WHERE active", 1);

    assertThat(answer.rows()).containsExactly(List.of(2.0));
  }

  @Test
  void a_field_that_is_called_active_keeps_its_name() throws Exception {
    var schema = JobMq.withStoredKeys();
    schema.withObject("/properties/Active").put("type", "integer");
    var product = JobMq.in(folder, schema);
    product.store(
        JobMq.TODAY.minusDays(1), List.of(server(1, 0, 0).replaceFirst("\\{", "{\"Active\": 7,")));

    var answer = product.ask("SELECT active, installation IS NOT NULL FROM \"job-mq\"", 1);

    assertThat(answer.rows()).containsExactly(List.of(7L, "true"));
    assertThat(TableList.text(product.products().named("job-mq")))
        .contains("  installation ")
        .doesNotContain("  active ");
  }

  @Test
  void a_query_that_reads_neither_column_still_finds_the_table() throws Exception {
    var product = JobMq.in(folder, JobMq.withStoredKeys());
    product.store(JobMq.TODAY.minusDays(1), List.of(server(1, 0, 0)));

    assertThat(product.ask("SHOW TABLES", 1).rows()).contains(List.of("job-mq"));
    assertThat(product.ask("SELECT * FROM \"job-mq\"", 1).columns()).contains("active");
  }

  private static String server(int node, int stomp, int mqtt) {
    return """
    {"version": "1.0", "uptime": "9.01:00:00", "countedFor": "1.00:00:00",
     "cluster": {"nodeId": "%s"}, "logins": {"Stomp": %d, "Mqtt": %d}}
    """
        .formatted(id(node), stomp, mqtt);
  }

  private static UUID id(int node) {
    return new UUID(0x8000, Long.MIN_VALUE + node);
  }
}
