package dev.usagetelemetry.collector.identity;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.suppression.Threshold;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Adds 200 test runs of an hour to each of the last three days of a fleet. */
@Tag("full")
class TestRunsTest {

  private static final LocalDate TODAY = LocalDate.of(2026, 11, 27);
  private static final int SERVERS = 300;
  private static final int RUNS = 200;

  @TempDir Path folder;

  /** A hundred servers run each of the three latest versions. */
  @ParameterizedTest
  @CsvSource({
    "tomcat, 3.0.0, 100",
    "tomcat, 0.9.0, 60",
    "tomcat, 4.0.0-SNAPSHOT, 60",
    "zookeeper, 0.9.0, 60",
    "kafka, 0.9.0, 60"
  })
  void those_of_one_day_count_in_the_shares_and_have_their_own_headline_only_without_ids(
      String id, String version, long latest) throws Exception {
    var products = BUILT_IN.only(List.of(id));
    var data = DataFolder.in(folder.resolve("data"));
    var reader = new MessageReader(products, new UnknownFields(new SimpleMeterRegistry()));
    try (var store = DayFiles.withoutExpiry(data, products)) {
      for (var ago = 5; ago > 0; ago--) {
        var messages = new ArrayList<StoredMessage>();
        for (var node = 0; node < SERVERS + (ago <= 3 ? RUNS : 0); node++) {
          var message =
              node < SERVERS
                  ? message(id, node, (1 + node % 3) + ".0.0", (20 - ago) + ".01:00:00")
                  : message(id, ago * 1_000 + node, version, "01:00:00");
          messages.add(reader.read(id, message.getBytes(UTF_8)));
        }
        store.store(TODAY.minusDays(ago), messages);
      }
    }
    var list =
        Files.write(
            folder.resolve("versions.txt"),
            Stream.of("0.9.0", "1.0.0", "2.0.0", "3.0.0").map(each -> id + " " + each).toList());
    var maker =
        new FiguresMaker(
            data,
            products,
            Policies.of(new Threshold(2), List.of(list), products, List.of(), false));
    var figures = new Archive(data, products).read(TODAY, null, files -> maker.make(files, TODAY));

    assertThat(figures.products().getFirst().headlines())
        .map(headline -> headline.id() + " " + headline.number() + headline.suffix())
        .isEqualTo(
            id.equals("kafka")
                ? List.of("installations " + (SERVERS + RUNS), "versions.latest " + latest + "%")
                : List.of(
                    "installations " + SERVERS,
                    "tests " + RUNS,
                    "versions.latest " + latest + "%"));
  }

  /** Of these products, only Kafka has ids that outlive a restart. */
  private static String message(String product, int node, String version, String uptime) {
    var cluster =
        product.equals("tomcat")
            ? ""
            : ",'cluster':{'nodeId':'%s'}".formatted(new UUID(0x8000, Long.MIN_VALUE + node));
    return "{'version':'%s','uptime':'%s.%07d'%s}"
        .formatted(version, uptime, node, cluster)
        .replace('\'', '"');
  }
}
