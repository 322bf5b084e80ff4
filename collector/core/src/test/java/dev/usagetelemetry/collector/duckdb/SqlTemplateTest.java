package dev.usagetelemetry.collector.duckdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Tests the named placeholders of queries. */
class SqlTemplateTest {

  private static final SqlTemplate QUERY = new SqlTemplate("SELECT ${n} % ${n} FROM ${table}");

  @Test
  void a_value_fills_each_placeholder_with_its_name() {
    assertThat(QUERY.with("table", "t").with("n", 7).sql()).isEqualTo("SELECT 7 % 7 FROM t");
  }

  @Test
  void a_value_that_looks_like_a_placeholder_stays_text() {
    assertThat(QUERY.with("n", 1).with("table", "'${n} $1 \\'").sql())
        .isEqualTo("SELECT 1 % 1 FROM '${n} $1 \\'");
  }

  @Test
  void a_misspelled_or_forgotten_placeholder_is_named() {
    assertThatThrownBy(() -> QUERY.with("tabel", "t")).hasMessageContaining("tabel");
    assertThatThrownBy(() -> QUERY.with("n", 1).sql()).hasMessageContaining("table");
  }
}
