package dev.usagetelemetry.collector.page;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DictionaryPageTest {

  @Test
  void every_field_of_a_built_in_product_has_a_meaning() {
    for (var product : BUILT_IN.all()) {
      assertThat(DictionaryPage.html(product, false).lines().filter(line -> line.contains("<td")))
          .as(product.id())
          .anyMatch(
              row -> row.contains("uptime") && row.contains("How long the server has been up"))
          .noneMatch(row -> row.contains("<td></td>"));
    }
  }
}
