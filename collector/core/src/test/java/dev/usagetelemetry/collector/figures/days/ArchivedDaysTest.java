package dev.usagetelemetry.collector.figures.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.KnownComponents;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.Period;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which days the figures read, and what is kept of them. */
@Tag("full")
class ArchivedDaysTest {

  private static final LocalDate OLD = JobMq.TODAY.minusDays(200);
  private static final LocalDate LAST = JobMq.TODAY.minusDays(1);

  @TempDir Path folder;

  @Test
  void an_old_day_is_read_again_only_if_it_or_its_summary_has_changed_and_both_expire_together()
      throws Exception {
    var product = new JobMq(folder, JobMq.SCHEMA);
    var archive = new Archive(DataFolder.in(folder), KnownComponents.with(List.of(JobMq.SCHEMA)));
    product.store(OLD, messages(0, 3, "1.0"));
    product.store(LAST, messages(0, 5, "1.0"));
    archive.tidy(JobMq.TODAY, Period.ofYears(1));
    var first = Page.json(figures(product, 1));
    var summary = folder.resolve(".summaries/job-mq/" + OLD + ".json");
    var kept = Files.readString(summary);
    assertThat(kept).contains(":3,");

    for (var damaged : List.of("", kept.substring(0, 50), kept.replace(":3,", ":4,"))) {
      Files.writeString(summary, damaged);
      assertThat(Page.json(figures(product, 1))).isEqualTo(first);
    }

    product.store(OLD, messages(3, 7, "1.0"));
    archive.tidy(JobMq.TODAY, Period.ofYears(1));
    var second = Page.json(figures(product, 1));
    assertThat(second).contains("[\"%s\",7],[\"%s\",null]".formatted(OLD, OLD.plusDays(1)));

    var packed = folder.resolve("job-mq/" + OLD + ".parquet");
    var written = Files.getLastModifiedTime(packed);
    Files.setLastModifiedTime(Files.write(packed, new byte[(int) Files.size(packed)]), written);
    assertThat(Page.json(figures(product, 1))).as("without a look into the file").isEqualTo(second);

    archive.tidy(JobMq.TODAY, Period.ofDays(200));
    assertThat(summary).doesNotExist();

    Files.delete(folder.resolve("job-mq/" + LAST + ".parquet"));
    archive.tidy(JobMq.TODAY, Period.ofDays(200));
    assertThat(summary.getParent()).as("after a day was removed by hand").isEmptyDirectory();
  }

  @Test
  void only_the_owner_sees_an_unfinished_day_and_sees_each_server_once() throws Exception {
    var product = new JobMq(folder, JobMq.SCHEMA);
    product.store(JobMq.TODAY, messages(3, 7, "2.0"));
    assertThat(figures(product, 2).products()).isEmpty();

    product.store(LAST, messages(0, 5, "1.0"));

    assertThat(Page.json(figures(product, 2))).contains("\"1.0\"").doesNotContain("\"2.0\"");
    assertThat(figures(product, 1).inventory().versions())
        .map(item -> item.nodes() + " on " + item.version())
        .containsExactly("4 on 2.0", "3 on 1.0");
  }

  private static Figures figures(JobMq product, int minGroup) throws Exception {
    return product.figures(Policies.of(new Threshold(minGroup)), JobMq.TODAY);
  }

  private static List<String> messages(int from, int to, String version) {
    return IntStream.range(from, to)
        .mapToObj(node ->
            "{'version':'%s','uptime':'9.00:00:00','cluster':{'nodeId':'%s'}}"
                .formatted(version, new UUID(0x8000, Long.MIN_VALUE + node))
                .replace('\'', '"'))
        .toList();
  }
}
