package dev.usagetelemetry.expression;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DistributorBuildsTest {

  @ParameterizedTest
  @CsvSource({
    "3.8.0, file:/usr/share/java/zookeeper-3.8.0.jar, 3.8.0+build",
    "9.4.57.v20241219, file:/usr/share/java/jetty/server.jar, 9.4.57.v20241219+build",
    "3.3.6-amzn-1, '', 3.3.6+build",
    "15.0.0.Dev03, '', 15.0.0+build",
    "4.0.0-preview2, '', 4.0.0-preview2",
    "10.1.6 (Debian), '', 10.1.6+build",
    "7.5.0-ccs, file:/usr/share/java/kafka/kafka.jar, 7.5.0-ccs",
    "3.8.0, file:/opt/zookeeper/lib/zookeeper-3.8.0.jar, 3.8.0",
    "10.1.20, jar:file:/usr/share/java/shop.jar!/BOOT-INF/lib/tomcat.jar!/, 10.1.20",
    "2.6.4-hadoop3, '', 2.6.4-hadoop3",
    "1.5.22.RELEASE, '', 1.5.22.RELEASE"
  })
  void only_a_distributors_build_that_looks_like_a_release_is_marked(
      String text, String jar, String expected) {
    assertThat(DistributorBuilds.marked(text, jar)).isEqualTo(expected);
  }
}
