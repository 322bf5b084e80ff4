package dev.usagetelemetry.report;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures how many servers of a fleet stand out by their environment alone: fewer than 20 others
 * have the same combination of values. The simulated fleet has a fixed seed, so that you can
 * reproduce the figures of contributing/decisions/0011: {@code mvn -pl agent/runtime test
 * -Dtest=FleetPrivacyTest}.
 *
 * <p>Nobody publishes such data, so the fleet rests on assumptions. Seven of ten servers run in
 * containers, most of those in Kubernetes, with memory limits that people write (whole and half
 * GiB). The others are machines of the usual sizes, with 2, 4 or 8 GiB per processor, minus what
 * the kernel keeps, in pages. A volume has a size that people choose, minus what the file system
 * keeps. One in six servers is Arm. One machine in eight runs Windows, and half of the servers run
 * the newest Java but one.
 */
class FleetPrivacyTest {

  private static final int SERVERS = 10_000;
  private static final int CROWD = 20;
  private static final long GIB = 1L << 30;
  private static final long MIB = 1L << 20;
  private static final int PAGE = 4096;

  private final Random random = new Random(20261125);

  /** Its own, so that further fields do not change the machines. */
  private final Random platforms = new Random(20261222);

  @Test
  void most_servers_stand_out_with_exact_values_but_few_with_coarse_ones() {
    var fleet = Stream.generate(this::server).limit(SERVERS).toList();
    var exact = shareThatStandsOut(fleet, UnaryOperator.identity());
    var coarse = shareThatStandsOut(fleet, detail(Precision.COARSE, Ids.PERIOD)::of);
    System.out.printf(
        "Of %,d servers, environments that fewer than %d others have: exact %.1f %%, coarse %.1f"
            + " %%%n",
        SERVERS, CROWD, 100 * exact, 100 * coarse);
    assertThat(coarse).isLessThan(0.05);
    assertThat(exact).isGreaterThan(0.5);
  }

  /**
   * Adds clusters: their size, the role of each node, the ids, and the list of members. An id is as
   * good as a name: a server with one stands out for as long as the id lasts.
   */
  @Test
  void in_clusters_every_server_stands_out_with_ids_but_few_in_strict_mode() {
    var fleet = Stream.generate(this::cluster).flatMap(List::stream).limit(SERVERS).toList();
    var shares = new LinkedHashMap<String, Double>();
    shares.put("STRICT", shareThatStandsOut(fleet, detail(Precision.STRICT, Ids.NONE)::of));
    for (var precision : List.of(Precision.EXACT, Precision.COARSE)) {
      for (var ids : Ids.values()) {
        shares.put(
            precision + ", ids " + ids, shareThatStandsOut(fleet, detail(precision, ids)::of));
      }
    }
    shares.forEach((mode, share) ->
        System.out.printf("Of %,d servers in clusters, %s: %.1f %%%n", SERVERS, mode, 100 * share));
    assertThat(shares.get("STRICT")).isLessThan(0.05);
    assertThat(shares.get("COARSE, ids PROCESS")).isEqualTo(1);
    assertThat(shares.get("EXACT, ids NONE")).isGreaterThan(0.5);
  }

  private static Detail detail(Precision precision, Ids ids) {
    return new Detail(precision, ids, "", false);
  }

  /**
   * A cluster's nodes are alike, as people set them up. Three of four installations are single
   * servers.
   */
  private List<Message> cluster() {
    var size = pick(new int[] {1, 3, 4, 5, 6, 7, 9, 12}, new int[] {75, 15, 2, 4, 1, 1, 1, 1});
    var machine = server().parts().get("environment");
    var ids = Stream.generate(this::id).limit(size).toList();
    var nodes = new ArrayList<Message>();
    for (var id : ids) {
      var role = id.equals(ids.get(0)) ? "Leader" : "Follower";
      var cluster = new LinkedHashMap<String, Value>();
      cluster.put("leaderId", new Value.Pseudonym(ids.get(0)));
      cluster.put("nodeId", new Value.Pseudonym(id));
      cluster.put("nodeState", new Value.Token(role));
      var members = new LinkedHashMap<UUID, Value.Token>();
      ids.forEach(each -> members.put(each, new Value.Token("Alive")));
      nodes.add(
          new Message(
              Map.of(
                  "environment",
                  machine,
                  "cluster",
                  new MessagePart.Section(cluster),
                  "configuration",
                  new MessagePart.Section(Map.of("clusterSize", new Value.Count(size))),
                  "gossip",
                  new MessagePart.Members(members))));
    }
    return nodes;
  }

  private UUID id() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  private static double shareThatStandsOut(List<Message> fleet, UnaryOperator<Message> as) {
    var crowds = fleet.stream().map(as).collect(groupingBy(Message::parts, counting()));
    var alone =
        crowds.values().stream().filter(size -> size <= CROWD).mapToLong(size -> size).sum();
    return (double) alone / fleet.size();
  }

  private Message server() {
    var isContainer = random.nextInt(10) < 7;
    var isKubernetes = isContainer && random.nextInt(10) < 8;
    var cores = cores(isContainer);
    var environment = new LinkedHashMap<String, Value>();
    environment.put("coreCount", new Value.Count(cores));
    environment.put("isContainer", new Value.Flag(isContainer));
    environment.put("isKubernetes", new Value.Flag(isKubernetes));
    environment.put(
        "processorArchitecture", new Value.Token(random.nextInt(6) == 0 ? "Arm64" : "X64"));
    environment.put("totalDiskSpace", new Value.Count(disk()));
    environment.put(
        "totalMemory", new Value.Count(isContainer ? limit(cores) : machineMemory(cores)));
    environment.put(
        "javaVersion",
        new Value.Count(pick(new int[] {17, 21, 24, 25}, new int[] {27, 50, 3, 20}, platforms)));
    environment.put(
        "operatingSystem",
        new Value.Token(!isContainer && platforms.nextInt(8) == 0 ? "Windows" : "Linux"));
    return new Message(Map.of("environment", new MessagePart.Section(environment)));
  }

  private int cores(boolean isContainer) {
    return isContainer
        ? pick(new int[] {1, 2, 3, 4, 6, 8, 12, 16}, new int[] {18, 30, 4, 26, 4, 12, 2, 4})
        : pick(new int[] {2, 4, 8, 16, 32, 48, 64, 96}, new int[] {20, 28, 25, 14, 7, 2, 3, 1});
  }

  /** A container's limit, as people write it. */
  private long limit(int cores) {
    var halves =
        Math.max(1L, (long) cores * pick(new int[] {1, 2, 4, 8, 16}, new int[] {8, 22, 35, 28, 7}));
    return halves * GIB / 2 + (random.nextInt(20) == 0 ? random.nextInt(8) * 64L * MIB : 0);
  }

  /** A machine's memory, minus what the kernel keeps. */
  private long machineMemory(int cores) {
    var whole = (long) cores * pick(new int[] {2, 4, 8}, new int[] {25, 50, 25}) * GIB;
    var kept = whole / 64 + 100 * MIB + random.nextInt(4000) * (long) PAGE;
    return (whole - kept) / PAGE * PAGE;
  }

  /** A volume of a size that people choose, less what its file system keeps. */
  private long disk() {
    var gib =
        pick(
            new int[] {20, 30, 50, 64, 100, 128, 200, 250, 500, 512, 1000, 1024, 2000, 4000},
            new int[] {8, 6, 10, 4, 20, 6, 10, 5, 12, 4, 8, 3, 3, 1});
    var odd = random.nextInt(10) == 0 ? random.nextInt(40) - 20 : 0;
    var whole = Math.max(8, gib + odd) * GIB;
    return (whole - whole / 60 - random.nextInt(2000) * (long) PAGE) / PAGE * PAGE;
  }

  private int pick(int[] values, int[] weights) {
    return pick(values, weights, random);
  }

  private static int pick(int[] values, int[] weights, Random random) {
    var at = random.nextInt(IntStream.of(weights).sum());
    for (var i = 0; ; i++) {
      at -= weights[i];
      if (at < 0) {
        return values[i];
      }
    }
  }
}
