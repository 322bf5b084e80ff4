package dev.usagetelemetry.it;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.FieldValue;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.assertion.UnseenValues;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The table of the values that no test has seen matches the lists that the tests of the servers
 * enforce; {@code -Dit.write-pages=true} rewrites it.
 */
@Tag("full")
@Tag("any-jdk")
class UnseenValuesPageIT {

  @Test
  void the_table_is_up_to_date() throws Exception {
    var page = Built.contributorsPages().resolve("unseen-values.md");
    var fresh = page();
    if (Boolean.getBoolean("it.write-pages")) {
      Files.writeString(page, fresh);
    }
    assertThat(page).hasContent(fresh);
  }

  private static String page() throws IOException {
    var all = 0;
    var unseen = 0;
    var rows = new StringBuilder();
    for (var server : ServerPagesIT.servers()) {
      all += PrintedSchema.of(server).values().size();
      for (var line : UnseenValues.of(server)) {
        unseen += line.values().size();
        rows.append("| %s | %s | %s |\n".formatted(server, cell(line.values()), line.reason()));
      }
    }
    return """
    <!-- Made by UnseenValuesPageIT from each server's unseen.txt: do not edit. -->
    # Values that no test has seen

    The flags and tokens of the [built-in servers](../docs/servers/README.md) have %s values. \
    `mvn verify -Pservers` expects and receives %s of them from real servers, \
    and fails unless this table lists exactly the rest.

    | server | values | why |
    |---|---|---|
    %s\
    """
        .formatted(all, all - unseen, rows);
  }

  private static String cell(List<FieldValue> values) {
    return values.stream()
        .collect(
            groupingBy(
                FieldValue::field, LinkedHashMap::new, mapping(FieldValue::value, joining(", "))))
        .entrySet()
        .stream()
        .map(field -> "`%s`: %s".formatted(field.getKey(), field.getValue()))
        .collect(joining("; "));
  }
}
