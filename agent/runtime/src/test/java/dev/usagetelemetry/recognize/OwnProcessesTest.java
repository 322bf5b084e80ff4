package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A process of a known product never reports as what is below that product. */
class OwnProcessesTest {

  private final FakeProcess process = new FakeProcess();
  private final Map<String, Server> servers = new HashMap<>();

  @ParameterizedTest
  @CsvSource({
    "jetty, org.apache.hadoop.yarn.server.nodemanager.NodeManager",
    "jetty, org.apache.hadoop.hdfs.qjournal.server.JournalNode",
    "jetty, org.apache.hadoop.mapreduce.v2.hs.JobHistoryServer",
    "jetty, org.apache.hadoop.hbase.rest.RESTServer",
    "zookeeper, org.apache.hadoop.hbase.zookeeper.HQuorumPeer",
    "jetty, org.apache.hadoop.hive.metastore.HiveMetaStore",
    "jetty, org.apache.spark.deploy.history.HistoryServer",
    "jetty, org.apache.kafka.connect.mirror.MirrorMaker",
    "spring-boot, kafka.Kafka",
    "jetty, org.apache.pulsar.proxy.server.ProxyServiceStarter",
    "vertx, org.apache.bookkeeper.server.Main",
    "grpc, org.apache.rocketmq.proxy.ProxyStartup",
    "quarkus, org.keycloak.quarkus.runtime.KeycloakMain",
    "jetty, org.apache.zookeeper.server.quorum.QuorumPeerMain"
  })
  void nothing_reports_if_its_main_class_or_its_starter_is_of_a_product(String below, String code)
      throws Exception {
    process.properties.put("sun.java.command", code + " conf/a.properties");
    start(below, "java.lang.Thread");
    assertThat(reporting()).as("as the main class").isNull();
    process.properties.put("sun.java.command", "/opt/launcher.jar");
    assertThat(reporting()).as("without it").isEqualTo(below);
    start(below, code + "$1");
    assertThat(reporting()).as("behind a launcher").isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "kafka.KafkaDemo",
    "org.apache.kafka.streams.KafkaStreams",
    "org.apache.hadoop.util.RunJar",
    "org.apache.sparkle.Main"
  })
  void an_application_that_only_uses_a_product_reports(String code) throws Exception {
    process.properties.put("sun.java.command", code);
    start("spring-boot", code);
    assertThat(reporting()).isEqualTo("spring-boot");
  }

  @Test
  void the_jetty_of_a_slow_solr_leaves_the_report_to_solr() throws Exception {
    process.properties.put("solr.install.dir", "/opt/solr");
    start("jetty", "org.eclipse.jetty.start.Main");
    assertThat(reporting()).isNull();
    start("solr", "org.apache.solr.servlet.CoreContainerProvider");
    assertThat(reporting()).isEqualTo("solr");
  }

  @Test
  void a_main_class_in_a_module_counts() throws Exception {
    process.properties.put("sun.java.command", "a.module/org.apache.flink.Main --a");
    start("grpc", "java.lang.Thread");
    assertThat(reporting()).isNull();
  }

  private void start(String profile, String starter) {
    var server = new Server(profile);
    server.recordStarters(new StackTraceElement[] {new StackTraceElement(starter, "run", null, 1)});
    server.started();
    servers.put(profile, server);
  }

  private @Nullable String reporting() throws Exception {
    var server =
        new ServerChoice(
                Profiles.read(List.of()), servers, Settings.read(null, process, Map.of()), process)
            .bestKnown();
    return server == null ? null : server.profile();
  }
}
