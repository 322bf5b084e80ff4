package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.Silence;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hazelcast members, alone and in a cluster of three, and the command line of its clients. */
class HazelcastIT extends ServerTrial<Hazelcast> {

  private static final String SWITCH =
      "hazelcast.phone.home.enabled=false or HZ_PHONE_HOME_ENABLED=false";

  /** Its start is in classes that the profile does not hook. */
  private static final Run UNRECOGNIZED = Run.of("3.12.13");

  HazelcastIT() {
    super("hazelcast", "alone", 3, Hazelcast::alone);
  }

  @Override
  void use(RunningServer<Hazelcast> node) throws Exception {
    try (var client = node.server().client()) {
      client.execute("map PLANTED-map-a");
      client.execute("map PLANTED-map-b");
      client.execute("queue PLANTED-queue");
      client.execute("topic PLANTED-topic");
      client.execute("reliable PLANTED-reliable");
      client.execute("listen PLANTED-map-a");
      client.execute("job PLANTED-job-a");
      client.execute("job PLANTED-job-b");
      client.execute("suspend PLANTED-job-b");
      node.awaitNext(
          """
          {projections: {totalRunningCount: 1, totalCount: 2},
           structures: {count: 5, mapCount: 2, queueCount: 1, topicCount: 1,
             reliableTopicCount: 1, ringbufferCount: 0},
           listeners: {count: 1}, clients: {count: 1}}
          """);

      client.execute("cancel PLANTED-job-a");
      client.execute("cancel PLANTED-job-b");
      client.execute("unlisten PLANTED-map-a");
      client.execute("destroy PLANTED-map-b");
      node.awaitNext(
          "{projections: {totalCount: 0}, structures: {mapCount: 1}, listeners: {count: 0}}");
    }
    node.awaitNext("{clients: {count: 0}}");
    Silence.in(directory).assertSameAnswer("cluster", "State: ACTIVE", node.server()::tool);
    Silence.in(directory).assertSameAnswer("list-jobs", "STATUS", node.server()::tool);
  }

  @Test
  void a_property_does_not_change_its_version() throws Exception {
    assertReportsItsVersionDespite("hazelcast.internal.override.version=5.7.99");
  }

  @Test
  void three_members_agree_and_the_next_oldest_follows_the_one_that_is_killed() throws Exception {
    try (var cluster = Cluster.start(Hazelcast.cluster(newest(), directory, 3))) {
      var oldest = cluster.awaitAgreement();
      try (var client = cluster.without(oldest).node(0).server().client()) {
        client.execute("map PLANTED-map");
        client.execute("job PLANTED-job");
        oldest.awaitNext("{projections: {totalRunningCount: 1}}");
        cluster.awaitAll("{structures: {mapCount: 1}}");

        var others = cluster.replace(oldest);
        others.withState("Leader").awaitNext("{projections: {totalRunningCount: 1}}");
        others.assertPromisesKeptToTheEnd();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_its_own_telemetry_off_it_sends_nothing_and_says_so(Run run) throws Exception {
    OwnSwitch.assertOptsOut(server(run, directory), SWITCH);
  }

  @Test
  void the_variable_of_its_phone_home_opts_out_too() throws Exception {
    var server = server(newest(), directory);
    Offline.assertOptsOut(
        server, server.program().variable("HZ_PHONE_HOME_ENABLED", "false"), SWITCH);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void it_sends_until_a_second_member_in_its_jvm_has_its_phone_home_off(Run run) throws Exception {
    var server = server(run, directory);
    try (var offline = new Offline(directory)) {
      var process = offline.start(server, server.program());
      offline.assertSends(server, process, SWITCH);

      process.say("stay");
      OwnSwitch.assertStopsSending(process, offline.receiver(), SWITCH);
    }
  }

  @Test
  void the_no_of_a_member_counts_that_is_gone_before_the_first_message() throws Exception {
    var server = server(newest(), directory);
    try (var offline = new Offline(directory)) {
      var settings = "first-report=PT20S,endpoint=" + offline.receiver().url();
      var process = offline.start(server, server.program(), settings);
      process.awaitOnConsole("You can also turn telemetry off with " + SWITCH);

      process.say("go");
      Wait.until("a message", () -> OwnSwitch.messagesIn(process.console()) > 0);
      assertThat(process.console()).contains(OwnSwitch.notSent(SWITCH));
      assertThat(offline.receiver().bodies()).isEmpty();
    }
  }

  @Test
  void a_framework_with_hazelcast_3_inside_sends() throws Exception {
    var server = server(UNRECOGNIZED, directory);
    try (var offline = new Offline(directory)) {
      offline.start(server, server.inVertx());
      offline.receiver().awaitAny();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"hazelcast.phone.home.enabled", "hazelcast.version.check.enabled"})
  void either_switch_of_hazelcast_3_stops_the_framework_around_it(String name) throws Exception {
    var server = server(UNRECOGNIZED, directory);
    Offline.assertOptsOut(server, server.inVertx().option("-D" + name + "=false"), SWITCH);
  }

  @Test
  void a_member_reports_its_endpoints_and_follows_the_state_of_its_cluster() throws Exception {
    try (var node = RunningServer.start(server(newest(), directory).configuredBy("advanced.xml"))) {
      node.awaitNext(
          """
          {configuration: {advancedNetwork: true, multicastJoin: false, enableRestApi: true,
             enableMemcacheProtocol: true, jetResourceUpload: true, userCodeDeployment: true}}
          """);
      node.server().changeClusterState("no_migration");
      node.awaitNext("{cluster: {clusterState: 'NoMigration'}}");
      node.server().changeClusterState("frozen");
      node.awaitNext("{cluster: {clusterState: 'Frozen'}}");
      node.server().changeClusterState("passive");
      node.awaitNext("{cluster: {clusterState: 'Passive'}}");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_lite_member_reports_multicast_and_its_text_protocols() throws Exception {
    try (var network = Network.createIsolated(directory).orElseThrow();
        var node =
            RunningServer.start(
                server(newest(), directory).configuredBy("lite.xml").within(network))) {
      assertThat(node.process().console()).contains("Using Multicast discovery");
      node.awaitNext(
          """
          {configuration: {liteMember: true, liteMemberCount: 1, multicastJoin: true, jet: false,
             jetResourceUpload: false, enableRestApi: true, enableMemcacheProtocol: true}}
          """);
      node.assertNothingLeftOutOrLeaked();
    }
  }
}
