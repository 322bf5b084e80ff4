package dev.usagetelemetry.collector.figures.fields;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static dev.usagetelemetry.collector.JobMq.TODAY;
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
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The second sum of a count has each cluster once, with the mean of the nodes that report it. */
class ClusterSumsTest {

  @TempDir Path folder;

  @Test
  void a_member_that_sends_no_message_does_not_lower_the_sum() throws Exception {
    var member = "'configuration':{'clusterSize':3},'znodes':{'count':900}";

    assertThat(words("zookeeper", "znodes.count", member, member))
        .contains("Sum over nodes: 1,800", "with the mean of its nodes: 900.");
  }

  @Test
  void a_node_without_the_field_does_not_lower_the_sum() throws Exception {
    var ids =
        "'cluster':{'nodeId':'%08d-0000-8000-8000-000000000000','leaderId':'%08d-0000-8000-8000-000000000000'}";

    assertThat(
            words(
                "kafka",
                "topics.count",
                ids.formatted(1, 1),
                ids.formatted(2, 1) + ",'topics':{'count':10}",
                ids.formatted(3, 1) + ",'topics':{'count':14}",
                ids.formatted(4, 4) + ",'topics':{'count':5}",
                ids.formatted(5, 5)))
        .contains("Sum over nodes: 29", "with the mean of its nodes: 17.");
  }

  private String words(String product, String field, String... nodes) throws Exception {
    var reader = new MessageReader(BUILT_IN, new UnknownFields(new SimpleMeterRegistry()));
    var messages = new ArrayList<StoredMessage>();
    for (var values : nodes) {
      var json = "{'version':'3.9.4','uptime':'5.00:00:00'," + values + "}";
      messages.add(reader.read(product, json.replace('\'', '"').getBytes(UTF_8)));
    }
    var data = DataFolder.in(folder);
    try (var store = DayFiles.withoutExpiry(data, BUILT_IN)) {
      store.store(TODAY.minusDays(1), messages);
    }
    var maker = new FiguresMaker(data, BUILT_IN, Policies.of(new Threshold(1)));
    var figures = new Archive(data, BUILT_IN).read(TODAY, null, files -> maker.make(files, TODAY));
    return figures.products().get(0).chart(field).orElseThrow().words();
  }
}
