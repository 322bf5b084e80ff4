package dev.usagetelemetry.collector.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.KnownComponents;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.page.Publication;
import dev.usagetelemetry.collector.query.Query;
import dev.usagetelemetry.collector.store.Snapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * For random fleets and a random {@code --min-group}, no figure in any output stands for fewer
 * installations than that.
 */
class SmallGroupsTest {

  private static final List<String> CROSSED = List.of("configuration.webSocketTls", "queues.count");

  @TempDir Path folder;

  /** In 15, few servers are behind a sum. */
  @ParameterizedTest
  @ValueSource(ints = {3, 15})
  void no_figure_stands_for_a_small_group(int seed) throws Exception {
    // Random's first numbers hardly differ between seeds that are close.
    var random = new Random(new SplittableRandom(seed).nextLong());
    var groupSize = 2 + random.nextInt(24);
    var fleet = new RandomFleet(random, groupSize);
    var minGroups = List.of(groupSize, 2 + random.nextInt(3 * groupSize));
    fleet.addLargeCustomers(Collections.max(minGroups));
    var schema = RandomFleet.schema(folder);
    var products = KnownComponents.with(List.of(schema));
    var product = new JobMq(folder.resolve("data"), schema);
    for (var day : fleet.days()) {
      product.store(day, fleet.messages(day));
    }
    var records = Files.writeString(folder.resolve("osv.json"), ExposureOutputs.RECORDS);
    var none = Files.writeString(folder.resolve("tomcat.json"), "[]");
    var sources =
        List.of(new Advisories.Source("job-mq", records), new Advisories.Source("tomcat", none));
    var advisories = Advisories.in(sources, products, Instant.EPOCH, warning -> {});
    for (var minGroup : minGroups) {
      var list = random.nextBoolean() ? List.of(releases()) : List.<Path>of();
      var policy =
          Policies.withAdvisories(
              Policies.of(new Threshold(minGroup), list, products, CROSSED, random.nextInt(4) == 0),
              advisories);
      var figures = product.figures(policy, JobMq.TODAY);
      Publication.write(figures, products, List.of(), false, Map.of(), folder);
      var query = new Query(product.data(), products, _ -> figures, policy.threshold());
      judge(
          fleet, minGroup, policy, query.answer(Outputs.QUERY, Snapshot.EMPTY, JobMq.TODAY).rows());
    }
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("seeds")
  void nor_with_many_more_seeds(int seed) throws Exception {
    no_figure_stands_for_a_small_group(seed);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void seven_containers_that_get_new_ids_do_not_put_a_product_on_the_page(boolean storesKeys)
      throws Exception {
    var product = JobMq.in(folder, storesKeys ? JobMq.withStoredKeys() : JobMq.withDeprecations());
    storeSevenContainersBeside(0, product);

    assertThat(product.figures(Policies.of(new Threshold(20)), JobMq.TODAY).products()).isEmpty();
  }

  @Test
  void seven_containers_with_stored_keys_fill_no_bar_beside_other_servers() throws Exception {
    var product = JobMq.in(folder, JobMq.withStoredKeys());
    storeSevenContainersBeside(100, product);

    var figures = product.figures(Policies.of(new Threshold(20)), JobMq.TODAY);

    assertThat(figures.products().getFirst().headlines().getFirst().number()).hasToString("107");
    assertThat(FigureMetrics.text(figures) + Page.html(figures)).doesNotContain("7.77.7");
  }

  /** Stores five days. The containers run the version 7.77.7, and are new every second day. */
  private static void storeSevenContainersBeside(int servers, JobMq product) throws Exception {
    var message = "{'version':'%s','uptime':'%s01:00:00','cluster':{'nodeId':'%s'}}";
    for (var ago = 5; ago > 0; ago--) {
      var messages = new ArrayList<String>();
      for (var at = 0; at < 7 + servers; at++) {
        var id = new UUID(0x8000, Long.MIN_VALUE + at + (at < 7 ? (ago + 1) / 2 * 1000 : 0));
        var days = at >= 7 ? 40 - ago + "." : ago % 2 == 1 ? "1." : "";
        messages.add(message.formatted(at < 7 ? "7.77.7" : "1.0.0", days, id).replace('\'', '"'));
      }
      product.store(JobMq.TODAY.minusDays(ago), messages);
    }
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 24);
  }

  private void judge(
      RandomFleet fleet, int minGroup, PublicationPolicy policy, List<List<Object>> tables)
      throws Exception {
    var json = Files.readString(folder.resolve("figures.json"));
    var page = Files.readString(folder.resolve("index.html"));
    var metrics = Files.readString(folder.resolve("figures.txt"));
    var shown = JsonMapper.shared().readTree(json).at("/products/0");
    var judge = new Judge(fleet, minGroup, policy.withTests(), shown);
    var outputs = new Outputs(judge, shown);

    assertThat(shown.isObject())
        .as("the product is shown")
        .isEqualTo(judge.mostOnADay() >= minGroup);
    assertThat(tables.isEmpty()).isEqualTo(!shown.isObject());
    if (shown.isObject()) {
      outputs.json(shown);
    }
    assertThat(JsonMapper.shared().readTree(json).path("inventory").isNull()).isTrue();
    outputs.page(page, json);
    outputs.metrics(metrics);
    for (var row : tables) {
      outputs.table((String) row.get(0), JsonMapper.shared().readTree((String) row.get(1)));
    }
    var all = page + metrics + tables;
    assertThat(all).doesNotContain(RandomFleet.COMPONENT_VERSIONS);
    judge.names(all, "clients", RandomFleet.CLIENTS);
    // A headline may name any version of the vendor's list, whoever runs it.
    if (policy.versions() == null) {
      judge.names(all, "version", RandomFleet.VERSIONS);
    }
  }

  /**
   * The oldest release has no support any more, nor has Java 8. Of one, only the line is listed.
   */
  private Path releases() throws Exception {
    var lines =
        new ArrayList<>(List.of("java 8 2014-03-18 2020-01-01", "java 17 2021-09-14 2040-01-01"));
    RandomFleet.COMPONENT_VERSIONS.forEach(
        each -> lines.add("tomcat " + each + " 2020-01-01 2040-01-01"));
    for (var version : RandomFleet.VERSIONS) {
      var day = RandomFleet.released(version);
      var listed =
          version.equals(RandomFleet.VERSIONS.get(1)) ? RandomFleet.line(version) : version;
      lines.add("job-mq %s %s %s".formatted(listed, day, day.plusWeeks(4)));
    }
    return Files.write(folder.resolve("versions.txt"), lines);
  }
}
