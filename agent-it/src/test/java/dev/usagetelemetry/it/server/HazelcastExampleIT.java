package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example profile for Hazelcast, beside the values of Hazelcast's own phone home. */
class HazelcastExampleIT {

  private static final String VERSION = "5.7.0";

  /** How the names of its fields begin for each language, and our token. */
  private static final Map<String, String> CLIENTS =
      Map.of(
          "cjv",
          "Java",
          "ccpp",
          "Cpp",
          "cdn",
          "CSharp",
          "cpy",
          "Python",
          "cnjs",
          "NodeJs",
          "cgo",
          "Go",
          "ccl",
          "CommandLine");

  private static final String STRUCTURES =
      "mpct=map cact=cache rpct=replicatedMap mmct=multiMap quct=queue lict=list sect=set tpct=topic"
          + " rbct=ringbuffer cect=estimator pncct=counter figct=idGenerator";

  private static final String MAPS =
      "mpbrct=backupRead mpmsct=stored mpaoqcct=queryCached mpaoict=indexed mphect=persistent"
          + " mpwact=wan mpaocct=attributed mpevct=evicting mpnmct=native";

  @TempDir Path directory;

  @Test
  void the_example_passes_check() throws Exception {
    VendorServer.assertPassesCheck("hazelcast", classPath(), directory);
  }

  @Test
  void our_messages_say_what_its_own_phone_home_says() throws Exception {
    var ports = Ports.free(1);
    var address = "127.0.0.1:" + ports.get(0);
    var classes =
        ClientSources.compile(
            Built.jdk(),
            classPath(),
            "vendors/HazelcastWithReport.java",
            directory.resolve("classes"));
    var command =
        new JavaCommand(directory)
            .option("-Xmx200m", "@" + new ServerFolder("hazelcast").config("jvm.options"))
            .option(
                "-Dhazelcast.config="
                    + VendorServer.configure(directory.resolve("hazelcast.xml"), ports))
            // Jet lists its jobs every five seconds, which could fall between the two reports.
            .option("-Dhazelcast.jet.job.scan.period=3600000")
            .option("-Dserver.log=" + directory.resolve("server.log"))
            .option(
                "-Dlog4j2.configurationFile="
                    + Resource.file("/logging/" + LoggedServer.TO_FILE_AND_CONSOLE))
            .main(classes + File.pathSeparator + classPath(), "HazelcastWithReport");
    var begin = System.nanoTime();
    try (var server = new VendorServer("hazelcast", command, directory)) {
      server.await("the server is up");
      var start = Duration.ofNanos(System.nanoTime() - begin);
      try (var user =
          ClientProgram.start(directory, classPath(), "vendors/HazelcastTour.java", address)) {
        var all = "connect ALL_MEMBERS";
        for (var line :
            List.of(all, all, "connect SINGLE_MEMBER", all, all, "leave", "leave", "use")) {
          user.execute(line);
        }
        useRest(new HttpUser("http://" + address + "/hazelcast/rest"));
        var comparison = server.compare().uptime("nuptm", Duration.ofMillis(1), start);
        compareMember(comparison);
        compareClients(comparison);
        compareData(comparison);
        compareRest(comparison);
        comparison.assertMatch(100, 50);
      }
      assertThat(
              server.receiver().bodies().stream()
                  .map(Receiver::parse)
                  .mapToLong(each -> each.at("/usage/mostClients").asLong())
                  .max())
          .hasValue(5);
      server.assertOnlyTheAgentHasSent();
    }
  }

  private static void useRest(HttpUser user) throws IOException, InterruptedException {
    for (var key : List.of("a", "b", "c")) {
      user.send("POST", "/maps/PLANTED-rest/" + key, "1");
    }
    user.send("GET", "/maps/PLANTED-rest/a");
    user.send("GET", "/maps/PLANTED-rest/b");
    user.send("DELETE", "/maps/PLANTED-rest/a");
    user.send("POST", "/queues/PLANTED-0", "1");
  }

  private static void compareMember(Comparison comparison) {
    comparison
        .same("version", "/version")
        .pseudonym("m", "/cluster/nodeId")
        .pseudonym("c", "/database/firstEpochId")
        .sameClock("cuptm", "/cluster/age")
        .same("ecrsz", "/configuration/clusterSize")
        .same("parct", "/configuration/partitionCount")
        .named("p", "/configuration/packaging")
        .same("jet", "/configuration/jet")
        .same("jetrsup", "/configuration/jetResourceUpload")
        .same("dcpe", "/configuration/persistsChanges")
        .same("hdme", "/configuration/nativeMemory")
        .same("tse", "/configuration/tieredStore")
        .same("ucnenabled", "/configuration/namespaces")
        .same("jvmv", "/java/update")
        .named("jvmn", "/java/machine")
        .named("osn", "/environment/operatingSystem")
        .architecture("osa")
        .same("vcpuct", "/environment/coreCount");
  }

  /** Hazelcast's opened and closed connections are those since its last report: its last day. */
  private static void compareClients(Comparison comparison) {
    CLIENTS.forEach((field, token) ->
        comparison
            .tallied(field, "/clients", token)
            .summed(field + "co", "/opened/" + token)
            .summed(field + "cc", "/closed/" + token));
    comparison
        .matches(
            "cjvcv",
            "/javaVersions",
            (theirs, ours) -> Set.of(theirs.split(",")).equals(Set.copyOf(ours.propertyNames())))
        .matches(
            "cpycv",
            "/pythonVersions",
            (theirs, ours) -> theirs.isEmpty() && ours.isObject() && ours.isEmpty())
        .tallied("allmembersclients", "/routing", "AllMembers")
        .tallied("singlememberclients", "/routing", "SingleMember")
        .tallied("multimemberclients", "/routing", "MultiMember");
  }

  private static void compareData(Comparison comparison) {
    for (var pair : STRUCTURES.split(" ", -1)) {
      var names = pair.split("=", 2);
      comparison.same(names[0], "/structures/" + names[1] + "Count");
      comparison.same(names[0] + "a", "/created/" + names[1] + "Count");
    }
    for (var pair : MAPS.split(" ", -1)) {
      var names = pair.split("=", 2);
      comparison.same(names[0], "/maps/" + names[1] + "Count");
    }
    comparison
        .summed("mpvaluesct", "/usage/valuesCount")
        .summed("mpentriesct", "/usage/entrySetCount")
        .summed("mpqslh", "/usage/tooLargeCount")
        .summed("jetjobss", "/usage/jobCount");
  }

  private static void compareRest(Comparison comparison) {
    comparison
        .matches(
            "restenabled",
            "/configuration/restApi",
            (theirs, ours) -> theirs.equals(ours.asBoolean() ? "1" : "0"))
        .summed("restrequestct", "/usage/restCount")
        .summed("restmaprequestct", "/restTargets/Map")
        .summed("restqueuerequestct", "/restTargets/Queue");
    for (var kind : List.of("map", "queue")) {
      comparison.same("rest" + kind + "ct", "/rest/" + kind + "Count");
      for (var method : List.of("Get", "Post", "Delete")) {
        var field = "rest" + kind + method.toLowerCase(Locale.ROOT);
        comparison.same(field + "succ", "/rest/" + kind + method + "Count");
        comparison.same(field + "fail", "/rest/" + kind + method + "FailedCount");
      }
    }
  }

  static String classPath() throws IOException {
    return ServerFiles.of("hazelcast", VERSION) + "/*";
  }
}
