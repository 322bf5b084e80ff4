package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.GeneratedPart;
import dev.usagetelemetry.it.artifact.Json;
import dev.usagetelemetry.it.artifact.OldJava;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.Differences;
import dev.usagetelemetry.it.cost.ServerTable;
import dev.usagetelemetry.it.process.AgentTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * The pages of the built-in servers match their profiles. Components have no pages. A page has the
 * output of the jar, the list of versions, the differences that {@code check} finds between the
 * oldest and the newest, and a hand-written part; {@code -Dit.write-pages=true} rewrites it.
 */
@Tag("full")
@Tag("any-jdk")
class ServerPagesIT {

  /** The rows that the agent adds for every server, and the table of the components. */
  private static final Pattern SHARED = Pattern.compile("(?ms)^\\| uptime \\|.*");

  private static final String SHARED_HEAD =
      "## What every server adds\n\n| field | value | meaning |\n|---|---|---|\n";

  private static final String ELSEWHERE =
      "\nAlso [the fields of every server](README.md#what-every-server-adds).\n";

  private static final Pattern KIND = Pattern.compile("\\A<!-- kind: (.+) -->\n");

  private static String shared;

  @BeforeAll
  static void findWhatAllPagesShare() throws IOException {
    shared = SHARED.matcher(dictionary("tomcat")).results().findFirst().orElseThrow().group();
  }

  static List<String> servers() throws IOException {
    return ServerFolder.serverIds();
  }

  static List<String> selected() throws IOException {
    return ServerFolder.selected().stream().map(ServerFolder::host).distinct().toList();
  }

  @ParameterizedTest
  @MethodSource("selected")
  void the_page_of_a_server_is_up_to_date(String id) throws Exception {
    var page = pages().resolve(id + ".md");
    if (Boolean.getBoolean("it.write-pages")) {
      Files.writeString(page, page(id));
    }
    assertThat(page).exists();
    assertThat(Files.readString(page)).isEqualTo(page(id));
  }

  @Test
  void the_page_on_performance_has_the_cost_in_each_server() throws Exception {
    var page = Built.contributorsPages().resolve("performance.md");
    var fresh =
        new GeneratedPart(page, "from each footprint.txt")
            .replacedIn(Files.readString(page), ServerTable.all());
    if (Boolean.getBoolean("it.write-pages")) {
      Files.writeString(page, fresh);
    }
    assertThat(page).hasContent(fresh);
  }

  @Test
  void the_list_of_servers_has_each_folder_and_the_fields_that_all_have() throws Exception {
    var page = pages().resolve("README.md");
    var fresh = Files.readString(page);
    fresh = new GeneratedPart(page, "from each page.md").replacedIn(fresh, tableOfKinds());
    fresh = fresh.substring(0, fresh.indexOf(SHARED_HEAD)) + SHARED_HEAD + shared.strip() + "\n";
    if (Boolean.getBoolean("it.write-pages")) {
      Files.writeString(page, fresh);
    }
    assertThat(Files.readString(page)).isEqualTo(fresh).contains("| hikariPools.count |");
  }

  @Test
  void there_is_no_page_without_a_server() throws Exception {
    try (var files = Files.list(pages())) {
      var ids =
          files
              .map(file -> file.getFileName().toString().replace(".md", ""))
              .filter(page -> !page.equals("README"))
              .toList();
      assertThat(servers()).containsAll(ids);
    }
  }

  private static String page(String id) throws IOException {
    var profile = Json.file(new ServerFolder(id).profile());
    var product = profile.at("/product").asString();
    return """
    <!-- Made by ServerPagesIT from servers/%2$s: do not edit. -->
    # %1$s

    [Profile](../../servers/%2$s/profile.json).%3$s

    """
            .formatted(product, id, TestedVersions.exist(id) ? tested(id) : "")
        + (TestedVersions.exist(id) ? ownSwitch(product, profile) : "")
        + ownFields(id)
        + "\n"
        + differences(id)
        + KIND.matcher(ownText(id)).replaceFirst("");
  }

  /** A profile without fields of its own gets no empty table. */
  private static String ownFields(String id) throws IOException {
    return SHARED
        .matcher(dictionary(id))
        .replaceFirst(ELSEWHERE)
        .replace("| field | value | meaning |\n|---|---|---|\n\nAlso", "Only");
  }

  private static String tested(String id) throws IOException {
    return " Tested: %s%s ([expected messages](../../servers/%s/expected))."
        .formatted(String.join(", ", TestedVersions.of(id)), oldJava(id), id);
  }

  private static String ownText(String id) throws IOException {
    return Files.readString(new ServerFolder(id).file("page.md"));
  }

  private static String product(String id) throws IOException {
    return Json.file(new ServerFolder(id).profile()).at("/product").asString();
  }

  private static String tableOfKinds() throws IOException {
    var links = new TreeMap<String, List<String>>();
    for (var id : servers()) {
      var kind = KIND.matcher(ownText(id));
      assertThat(kind.find()).as("servers/%s/page.md begins with <!-- kind: ... -->", id).isTrue();
      links
          .computeIfAbsent(kind.group(1), first -> new ArrayList<>())
          .add("[%s](%s.md)".formatted(product(id), id));
    }
    var table = new StringBuilder("| kind | servers |\n|---|---|\n");
    links.forEach(
        (kind, all) -> table.append("| %s | %s |\n".formatted(kind, String.join(", ", all))));
    return table.toString();
  }

  /** A paragraph that names the product's own switch, or says that it has none. */
  private static String ownSwitch(String product, JsonNode profile) {
    if (profile.has("optOut")) {
      return "If you turn off %s's own call home, you also opt out of this agent. The switch is %s.\n\n"
          .formatted(product, profile.at("/optOut/setting").asString());
    }
    var hasConfiguration =
        profile
            .at("/capture")
            .valueStream()
            .anyMatch(capture -> capture.path("means").asString("").equals("configuration"));
    return "You can [opt out](../consent.md#opting-out) in several ways%s.\n\n"
        .formatted(hasConfiguration ? ", also in the application's configuration" : "");
  }

  private static String oldJava(String id) throws IOException {
    return OldJava.of(id)
        .map(old ->
            "; %s on Java %s"
                .formatted(
                    old.version(),
                    old.releases().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" and "))))
        .orElse("");
  }

  /** Returns a section, or an empty text. */
  private static String differences(String id) throws IOException {
    var lines = new StringBuilder();
    for (var difference : Differences.of(id)) {
      var version = difference.split(": ", 2);
      lines.append("- not in %s: `%s`%n".formatted(version[0], version[1].replace(", ", "`, `")));
    }
    return lines.isEmpty()
        ? ""
        : "## Between %s and %s\n\n%s\n"
            .formatted(TestedVersions.oldest(id), TestedVersions.newest(id), lines);
  }

  /**
   * Without its introduction, examples and hooks, which the command shows to those who want them.
   */
  private static String dictionary(String id) throws IOException {
    return AgentTool.in(Built.target().resolve("dictionary"))
        .succeed("dictionary " + id)
        .replaceFirst("(?s).*?(?=## What is collected)", "")
        .replaceFirst("(?s)\n## Where it is hooked.*", "")
        .replaceAll("(?m)^((?:\\|[^|]*){2})\\|[^|]*", "$1");
  }

  private static Path pages() {
    return Built.documents().resolve("servers");
  }
}
