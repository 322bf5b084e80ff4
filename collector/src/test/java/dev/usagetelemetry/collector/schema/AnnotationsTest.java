package dev.usagetelemetry.collector.schema;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests the two places of an annotation, with the schemas that the agent writes today. */
class AnnotationsTest {

  private record Understood(
      List<SchemaField> fields, boolean idsOutliveProcess, Optional<Leaders> leaders) {

    static Understood of(Product product) {
      return new Understood(product.fields(), product.idsOutliveProcess(), product.leaders());
    }
  }

  private final Collection<Product> builtIn = BUILT_IN.all();

  /** A tool may strip the first, and released schemas lack the second. */
  @ParameterizedTest
  @ValueSource(strings = {"$comment", "$defs"})
  void a_schema_gives_the_same_product_without(String keyword) {
    assertThat(builtIn)
        .anyMatch(product -> !product.idsOutliveProcess())
        .anyMatch(product -> product.leaders().isPresent())
        .flatMap(Product::fields)
        .anyMatch(field -> field.meaning() == Meaning.USES);
    for (var product : builtIn) {
      var stripped = product.document().deepCopy();
      stripped.findParents(keyword).forEach(schema -> ((ObjectNode) schema).remove(keyword));
      assertThat(stripped.toString()).doesNotContain(keyword);

      assertThat(Understood.of(Products.read(product.id(), stripped.toString())))
          .as(product.id())
          .isEqualTo(Understood.of(product));
    }
  }

  @Test
  void a_constant_counts_before_a_comment_and_other_definitions_are_ignored() {
    var product =
        Products.read(
            "job-mq",
            """
            {"properties": {"timeout": {
              "type": "integer",
              "$comment": "unit=days and some words",
              "$defs": {"unit": {"const": "seconds"}, "counts": {"const": 1}, "other": true}}}}
            """);

    var timeout = product.field("timeout").orElseThrow();
    assertThat(timeout.unit()).isEqualTo(Unit.SECONDS);
    assertThat(timeout.meaning()).isEqualTo(Meaning.VALUE);
  }
}
