package dev.usagetelemetry.cli.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.CommandRun;
import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.cli.NamedProfile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Documents that {@code ExampleDocumentsIT} does not compare, and what a vendor may write. */
class ProductDocumentsTest {

  private static final String NAME = "Müller & Söhne <GmbH> A|B *x* ```y``` \"IT\"";
  private static final String ESCAPED =
      "Müller & Söhne \\<GmbH\\> A\\|B \\*x\\* \\`\\`\\`y\\`\\`\\` \"IT\"";

  private static final String CYCLONEDX = "http://cyclonedx.org/schema/bom-1.6.schema.json";

  private static final Map<String, String> VENDOR =
      Map.of("company", NAME, "endpoint", "https://telemetry.example.com/kafka");

  @TempDir Path folder;

  @Test
  void the_dictionary_tells_what_each_field_and_each_hook_is_for() throws Exception {
    assertThat(CommandRun.of("dictionary", profile("Jobs")).out())
        .contains("| jobs | count per category (Running) | `{\"Running\": 3}` | Jobs |")
        .contains("| `a.Server.boot` | exit | `server`, the server has started |")
        .contains("| `a.Server.halt` | entry | the server is stopping |")
        .contains("| `a.Job` | exit | `jobs` |")
        .contains("| `a.Job.end` | entry | removes one from `jobs` |");
  }

  @ParameterizedTest
  @ValueSource(strings = {"markdown", "notice", "review", "html"})
  void the_fields_of_the_reference_have_their_meanings_without_an_about(String format) {
    var example = "../../docs/examples/event-store/event-store.json";

    assertThat(Dictionary.of(NamedProfile.read(example)).entries())
        .noneMatch(entry -> entry.about().isBlank());
    assertThat(CommandRun.of("dictionary", example, "--format", format).out())
        .contains("The node that leads the cluster");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"dictionary.md", "notice.md", "record.md", "review.md", "what-we-collect.html"})
  void a_document_names_all_that_travels_with_a_message_but_no_secret(String name)
      throws Exception {
    var brand = new HashMap<>(VENDOR);
    brand.put("privacy", "strict");
    assertThat(document(name, "kafka", brand))
        .contains("anonymous")
        .doesNotContain("header field", "to the second", "asks for notices");

    brand.putAll(Map.of("headers", "X-Customer=bank-4711", "format", "otlp", "notices", "true"));

    assertThat(document(name, "kafka", brand))
        .contains("the header field X-Customer", "to the second", "asks for notices")
        .doesNotContain("bank-4711", "anonymous", "stand out with");
    assertThat(services(brand)).contains("X-Customer").doesNotContain("bank-4711", "nymous");
  }

  @Test
  void a_field_without_a_why_has_the_vendors_purpose_and_the_page_links_to_the_vendor()
      throws Exception {
    var facts =
        Map.of(
            "controller", "Example Ltd",
            "contact", "Write to privacy@example.com.",
            "purpose", "To plan",
            "retention", "A year",
            "figures", "Monthly (https://example.com/figures?a=1&b=2), \"https://example.com/x\"");
    var profile = NamedProfile.read("../../docs/examples/event-store/event-store.json");
    var processing = Processing.of(profile, VENDOR, new VendorFacts(facts, ""));

    assertThat(Documents.write("notice.md", processing)).doesNotContain("not specified");
    assertThat(Documents.write("what-we-collect.html", processing))
        .contains("href=\"mailto:privacy@example.com\"", "href=\"https://example.com/x\"")
        .contains("href=\"https://example.com/figures?a=1&amp;b=2\"")
        .doesNotContain("not specified");
  }

  @Test
  void without_facts_the_page_shows_that_nobody_has_said_who_receives_the_data() throws Exception {
    assertThat(document("what-we-collect.html", "kafka", VENDOR))
        .contains("Who receives it", "<dt>Whom to contact</dt><dd>not specified</dd>");
  }

  @Test
  void every_document_shows_what_a_vendor_has_written_as_text() throws Exception {
    var facts = new HashMap<String, String>();
    VendorFacts.KEYS.keySet().forEach(key -> facts.put(key, NAME));
    var profile = NamedProfile.read(profile(NAME.replace("\"", "\\\"")).toString());
    var processing = Processing.of(profile, VENDOR, new VendorFacts(facts, ""));

    for (var document :
        List.of(
            Documents.write(
                "review.md", Map.of("processing", processing, "changes", "- added: jobs")),
            Documents.write("record.md", processing),
            Documents.write("notice.md", processing),
            Documents.write("dictionary.md", processing))) {
      assertThat(document.replaceAll("(?s)\n````\n.*?\n````\n", ""))
          .contains(ESCAPED)
          .doesNotContain(" <GmbH>", "A|B");
    }
    assertThat(Documents.write("what-we-collect.html", processing))
        .contains("Müller &amp; Söhne &lt;GmbH&gt;")
        .doesNotContain("<GmbH>");
  }

  @Test
  void the_schema_accepts_only_messages_that_match_the_profile() throws Exception {
    var schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(MessageSchema.of(NamedProfile.read("kafka")));
    var message =
        """
        {"version": "4.4.0", "uptime": "01:00:00.0330384", "countedFor": "01:00:00.0330384",
         "cluster": {"nodeId": "509748ec-4892-8c90-a597-47cf24c7ab4c", "nodeState": "Leader"},
         "configuration": {"clusterSize": 1, "insecure": true, "tieredStorage": false},
         "environment": {"coreCount": 2, "isContainer": true, "javaVersion": 17},
         "gossip": {"509748ec-4892-8c90-a597-47cf24c7ab4c": "Leader"},
         "topics": {"count": 12}, "transactions": {"Commit": 4210, "Abort": 2}}
        """;
    assertThat(schema.validate(message, InputFormat.JSON)).isEmpty();

    for (var wrong :
        List.of(
            "{\"hostName\": \"x\"}",
            "{\"version\": \"db.example.com\"}",
            "{\"topics\": {\"count\": -1}}",
            "{\"topics\": {\"names\": 1}}",
            "{\"cluster\": {\"nodeState\": \"Sleeping\"}}",
            "{\"gossip\": {\"broker-1\": \"Leader\"}}",
            "{\"uptime\": \"an hour\"}")) {
      assertThat(schema.validate(wrong, InputFormat.JSON)).as(wrong).isNotEmpty();
    }
  }

  @Test
  void a_deprecation_is_in_the_dictionary_and_the_schema_but_changes_no_set_of_fields()
      throws Exception {
    var fields =
        """
        "xml": { "flag": "server.xml", "about": "XML", "deprecated": { "removal": "5.0", "instead": "Use <b>unit=bytes" } },
        "mode": { "token": "server.mode", "of": ["Fast", "Safe"], "deprecated": { "Fast": {} } },
        "kinds": { "tally": "jobs.kind", "of": ["Cron", "At"], "deprecated": { "At": {} } },
        """;
    var unmarked = NamedProfile.read(withFields(fields.replaceAll(", \"deprecated.* }", " }")));
    var file = withFields(fields);
    var profile = NamedProfile.read(file);
    var text = MessageSchema.of(profile);
    var properties = JsonMapper.shared().readTree(text).path("properties");
    var schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(text);

    assertThat(CommandRun.of("dictionary", file).out())
        .contains("| XML. Deprecated. To be removed in 5.0. Use \\<b\\>unit=bytes. |")
        .contains("| Fast is deprecated. |");
    assertThat(properties.path("xml"))
        .hasToString(
            "{\"type\":\"boolean\",\"description\":\"XML\",\"deprecated\":true,\"$defs\":{\"removal\":"
                + "{\"const\":\"5.0\"},\"instead\":{\"const\":\"Use <b>unit=bytes\"}}}");
    assertThat(properties.at("/mode/anyOf/0"))
        .hasToString("{\"const\":\"Fast\",\"deprecated\":true}");
    assertThat(properties.at("/kinds/properties/At/deprecated").asBoolean()).isTrue();
    assertThat(schema.validate("{\"mode\": \"Safe\"}", InputFormat.JSON)).isEmpty();
    assertThat(schema.validate("{\"mode\": \"Slow\"}", InputFormat.JSON)).hasSize(1);
    assertThat(Processing.of(profile, VENDOR, VendorFacts.NONE).fields())
        .isEqualTo(Processing.of(unmarked, VENDOR, VendorFacts.NONE).fields());
  }

  @ParameterizedTest
  @ValueSource(strings = {"markdown", "notice", "review", "html"})
  void a_tally_of_a_thousand_tokens_has_a_short_row_and_a_list_below(String format)
      throws Exception {
    var tokens = IntStream.range(0, 1000).mapToObj(i -> (char) ('A' + i % 26) + "Cmd" + i).toList();
    var file =
        withFields(
            """
            "kinds": { "tally": "jobs.kind", "of": ["%s"], "deprecated": { "BCmd1": {} } },
            """
                .formatted(String.join("\", \"", tokens)));

    var document = CommandRun.of("dictionary", file, "--format", format).out();

    assertThat(document.split("\\W+", -1)).containsAll(tokens);
    assertThat(document).containsOnlyOnce("BCmd1 is deprecated.").contains("The 1000 names in");
    assertThat(document.lines())
        .noneMatch(line -> line.contains("ACmd0") && line.contains("ZCmd25"))
        .filteredOn(line -> line.contains("count per category (1000 names); see the list below"))
        .singleElement()
        .asString()
        .doesNotContain("deprecated");
  }

  @Test
  void the_schema_has_the_packages_of_a_library_at_its_version() {
    var schema = JsonMapper.shared().readTree(MessageSchema.of(NamedProfile.read("spring-boot")));

    assertThat(schema.at("/properties/libraries/properties/SnakeYAML/$defs/packages/const"))
        .hasToString("[\"pkg:maven/org.yaml/snakeyaml\"]");
    assertThat(
            schema
                .at("/properties/configuration/properties/springVersion/$defs/packages/const")
                .toString())
        .contains("pkg:maven/org.springframework/spring-*");
  }

  @Test
  void the_schema_of_every_built_in_profile_contains_its_fields() {
    for (var id : BuiltIn.ids()) {
      var profile = NamedProfile.read(id);
      var schema = JsonMapper.shared().readTree(MessageSchema.of(profile));
      assertThat(schema.at("/properties").propertyNames())
          .as(id)
          .containsAll(profile.message().keySet());
    }
  }

  @Test
  void a_list_of_services_passes_the_schema_of_cyclonedx() throws Exception {
    var schema =
        SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_7,
                registry -> registry.schemas(ProductDocumentsTest::ofCycloneDx))
            .getSchema(ofCycloneDx(CYCLONEDX), InputFormat.JSON);
    var services = services(VENDOR);

    assertThat(schema.validate(services, InputFormat.JSON)).isEmpty();
    assertThat(schema.validate(services.replace("inbound", "inwards"), InputFormat.JSON))
        .isNotEmpty();
    assertThat(schema.validate(services(Map.of()), InputFormat.JSON)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Authorization, true", "X-Api-Key, true", "DD-API-KEY, true", "X-Region, false"})
  void a_service_that_wants_a_key_is_authenticated(String header, boolean authenticated)
      throws Exception {
    var settings = new HashMap<>(VENDOR);
    settings.put("headers", header + "=secret");

    assertThat(services(settings))
        .contains("\"authenticated\" : " + authenticated)
        .doesNotContain("secret");
  }

  /** The catalog's schema allows no further keys, and no blanks around a text. */
  @Test
  void an_entry_for_toptout_has_what_the_catalog_requires() {
    var entry =
        JsonMapper.shared().readTree(CommandRun.of("manifest", "kafka", "--format=toptout").out());

    assertThat(entry.propertyNames())
        .containsExactlyInAnyOrder(
            "category_id", "category_name", "description", "id", "links", "name", "telemetry");
    assertThat(entry.valueStream().filter(value -> value.isString()))
        .allSatisfy(value -> assertThat(value.asString()).matches("\\S+(\\s+\\S+)*"));
    assertThat(entry.at("/telemetry/0/target/env/scope/process/path/default").asString())
        .isEqualTo("KAFKA_TELEMETRY_OPTOUT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"review.md", "notice.md", "what-we-collect.html"})
  void a_document_says_when_where_and_how_this_jar_sends(String name) throws Exception {
    var local =
        Map.of(
            "endpoint",
            "http://127.0.0.1:8321/jobs",
            "first-report",
            "PT90S",
            "interval",
            "P7D",
            "receipt",
            "true");

    assertThat(document(name, withFields(""), local))
        .contains("90 seconds after", "every 7 days", "8321/jobs over plain HTTP", "IP address")
        .doesNotContain("HTTPS", "one hour", "receipt=true");
    assertThat(document(name, withFields(""), VENDOR))
        .contains("one hour after", "one message a day", "over HTTPS", "receipt=true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"opt-in", "opt-out"})
  void the_notice_names_the_command_and_the_variable_that_always_opt_out(String consent)
      throws Exception {
    assertThat(document("notice.md", "kafka", Map.of("consent", consent)))
        .contains("optout PID", "DO_NOT_TRACK=true");
  }

  @Test
  void documents_speak_only_of_the_ids_that_the_profile_has() throws Exception {
    for (var name : List.of("review.md", "record.md", "notice.md", "what-we-collect.html")) {
      assertThat(document(name, withFields(""), VENDOR))
          .contains("no id of the server")
          .doesNotContain("pseudonym", "nodeId");
    }
    var withoutKey = withFields("\"cluster\": { \"nodeId\": { \"id\": \"server.id\" } },");
    assertThat(document("review.md", withoutKey, VENDOR))
        .contains("which change at each start", "a single one is not deleted on request");
    assertThat(document("review.md", "kafka", VENDOR)).contains("which change every 90 days");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"review.md", "record.md", "notice.md", "dictionary.md", "what-we-collect.html"})
  void every_document_says_who_collects_and_how_to_opt_out(String name) throws Exception {
    var brand =
        Map.of(
            "company",
            "Example Ltd",
            "third-party",
            "true",
            "more-information",
            "https://example.com/more",
            "opt-out-variable",
            "EXAMPLE_OPTOUT");

    assertThat(document(name, "kafka", brand))
        .contains(
            "Example Ltd (not the maker of Apache Kafka) collects", "https://example.com/more")
        .contains("EXAMPLE_OPTOUT", "DO_NOT_TRACK=true", "optout PID");
  }

  @ParameterizedTest
  @ValueSource(strings = {"review.md", "notice.md", "dictionary.md", "what-we-collect.html"})
  void a_document_has_the_fields_as_the_jar_sends_them(String name) throws Exception {
    var exact = document(name, "kafka", Map.of()).replace("<wbr>", "");
    var coarse = document(name, "kafka", Map.of("precision", "coarse")).replace("<wbr>", "");
    var strict = document(name, "kafka", Map.of("privacy", "strict")).replace("<wbr>", "");

    assertThat(exact).contains("nodeId", "totalMemory", "javaVersion").doesNotContain("rounded");
    assertThat(coarse)
        .contains("nodeId", "totalMemory", "17179869184")
        .doesNotContain("javaVersion");
    assertThat(strict).doesNotContain("nodeId", "gossip", "totalMemory", "javaVersion");
    for (var rounded : List.of(coarse, strict)) {
      assertThat(rounded)
          .contains(
              "0, 1, 2, 5, 10", "count; rounded down", "time span; rounded down to whole hours")
          .doesNotContain("`3`", ">3<", ": 3}", ".1234567", "1156b2752aaa28ea");
    }
  }

  private static String document(String name, String profile, Map<String, String> brand)
      throws Exception {
    var processing = Processing.of(NamedProfile.read(profile), List.of(), brand, VendorFacts.NONE);
    return Documents.write(
        name,
        name.equals("review.md") ? Map.of("processing", processing, "changes", "") : processing);
  }

  private static String services(Map<String, String> settings) throws Exception {
    return ManifestCommand.services(
        List.of(Processing.of(NamedProfile.read("kafka"), settings, VendorFacts.NONE)));
  }

  /** A profile of whose texts each contains the given one. */
  private Path profile(String text) throws IOException {
    return Files.writeString(
        folder.resolve("jobs.json"),
        """
        {
          "id": "jobs", "product": "%1$s",
          "capture": {
            "server": { "on": "exit of a.Server.boot()", "means": "started" },
            "end": { "on": "entry of a.Server.halt()", "means": "stopping" },
            "jobs": { "on": "construction of a.Job()", "keep": "all", "until": "entry of a.Job.end()" }
          },
          "why": { "jobs": "%1$s" },
          "message": { "jobs": { "tally": "jobs.state()", "of": ["Running"], "about": "%1$s" } }
        }
        """
            .formatted(text));
  }

  private String withFields(String fields) throws IOException {
    var file = profile("Jobs");
    var text = Files.readString(file).replace("\"message\": {", "\"message\": {" + fields);
    return Files.writeString(file, text).toString();
  }

  /** From the library of the specification, so that nothing is fetched. */
  private static String ofCycloneDx(String id) {
    var file = id.substring(id.lastIndexOf('/'));
    return contentOf(ProductDocumentsTest.class.getResource(file), StandardCharsets.UTF_8);
  }
}
