package dev.usagetelemetry.collector.schema;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadingsTest {

  @ParameterizedTest
  @CsvSource({
    "kafka, jgroupsChannels.count, JGroups channels: count",
    "kafka, tomcatJdbcPools.connectionCount, Tomcat JDBC pools: connection count",
    "kafka, environment.javaVersion, Environment: Java version",
    "kafka, configuration.brokerRole, Configuration: broker role",
    "kafka, gossip, Members of the cluster",
    "hive, configuration.tls, Configuration: TLS"
  })
  void a_heading_is_spelled_as_its_product_is(String id, String field, String heading)
      throws IOException {
    var product = BUILT_IN.named(id);

    assertThat(new Headings(product).of(product.field(field.split("\\.", -1)).orElseThrow()))
        .isEqualTo(heading);
  }
}
