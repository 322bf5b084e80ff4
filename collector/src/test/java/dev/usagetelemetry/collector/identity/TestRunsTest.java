package dev.usagetelemetry.collector.identity;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.fleet.Fleet;
import dev.usagetelemetry.collector.fleet.PastDays;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DataFolder;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.suppression.Threshold;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Adds 200 test runs of an hour to a fleet: the headlines stay as they are. */
@Tag("full")
class TestRunsTest {

  private static final LocalDate TODAY = LocalDate.of(2026, 11, 27);

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"tomcat, 11.0.27", "tomcat, 12.0.0-SNAPSHOT", "zookeeper, 12.0.0", "kafka, 12.0.0"})
  void tests_are_in_no_headline_but_their_own(String id, String version) throws Exception {
    var products = BUILT_IN.only(List.of(id));
    var data = DataFolder.in(folder);
    var reader = new MessageReader(products, new UnknownFields(new SimpleMeterRegistry()));
    var first = TODAY.minusDays(5);
    try (var store = DayFiles.withoutExpiry(data, products)) {
      var fleet = Fleet.of(List.of(products.named(id)), 200, 7, first, TODAY);
      new PastDays(reader, store).store(fleet, first, TODAY);
      var before = headlines(data, products);

      var runs = new ArrayList<StoredMessage>();
      var run = "{\"version\":\"%s\",\"uptime\":\"01:00:00\"}".formatted(version);
      while (runs.size() < 200) {
        runs.add(reader.read(id, run.getBytes(UTF_8)));
      }
      store.store(TODAY.minusDays(1), runs);
      store.begin(TODAY);

      var after = headlines(data, products);
      var isTests = (Predicate<Headline>) headline -> headline.id().equals("tests");
      // All who run a release in its first week are in the chart, and the headline agrees with
      // that.
      var unchanged = version.equals("12.0.0") ? 1 : 2;
      assertThat(after.stream().filter(isTests.negate()))
          .hasSize(2)
          .containsAll(before.stream().filter(isTests.negate()).limit(unchanged).toList());
      assertThat(after)
          .filteredOn(isTests)
          .singleElement()
          .matches(tests -> tests.number().number().longValue() >= 150);
    }
  }

  private static List<Headline> headlines(DataFolder data, Products products) throws Exception {
    // With 1, it would be a fleet of one's own, which has no headline of the latest versions.
    var maker = new FiguresMaker(data, products, new PublicationPolicy(new Threshold(2), null));
    var figures = new Archive(data, products).read(TODAY, null, files -> maker.make(files, TODAY));
    return figures.products().get(0).headlines();
  }
}
