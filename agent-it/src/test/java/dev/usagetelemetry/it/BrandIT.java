package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A vendor's own jar needs one path in the image and no settings. */
@Tag("full")
@Tag("any-jdk")
class BrandIT {

  @TempDir Path directory;

  private Path jar;
  private AgentTool tool;

  @BeforeEach
  void chooseJar() {
    jar = directory.resolve("my.jar");
    tool = AgentTool.in(directory);
  }

  @Test
  void a_branded_jar_needs_no_settings() throws Exception {
    try (var receiver = new Receiver()) {
      tool.succeed(
          "brand %s --set product=%s --set company=%s --set endpoint=%s --set first-report=PT1S"
              + " --set opt-out-variable=MY_STORE_TELEMETRY_OPTOUT --profile %s",
          jar, "My Store", "Example Inc.", receiver.url(), EventStore.profile());
      try (var process =
          new EventStore(directory).start(new JavaCommand(directory).agent(jar, ""))) {
        var message = receiver.awaitAny();
        assertThat(message.at("/cluster/nodeState").asString()).isEqualTo("Leader");
        assertThat(process.console())
            .contains("Example Inc. collects usage data about My Store to improve your experience.")
            .contains("MY_STORE_TELEMETRY_OPTOUT to true");
      }
    }
  }

  @Test
  void a_component_adds_its_section_only_if_the_vendor_names_it() throws Exception {
    var part =
        Files.writeString(
            directory.resolve("part.json"),
            """
            {
              "id": "part", "product": "Part", "rank": "component",
              "capture": { "node": { "on": "construction of com.example.eventstore.Node(..)", "means": "started" } },
              "message": { "parts": { "count": { "count": "7" } } }
            }
            """);
    tool.succeed(
        "brand %s --set endpoint=https://example.com/ --profile %s --profile %s",
        jar, EventStore.profile(), part);
    assertThat(messageThatTheDocumentsDescribe(jar).at("/parts/count").asInt()).isEqualTo(7);

    var without = directory.resolve("without.jar");
    new AgentTool(directory, jar).succeed("brand %s --profile event-store", without);
    assertThat(messageThatTheDocumentsDescribe(without).has("parts")).isFalse();
    var removed =
        new AgentTool(directory, without)
            .run("dictionary", "event-store", "--diff", jar.toString(), "--fail-on", "removed");
    assertThat(removed.err()).contains("parts.count was removed");
    for (var old : List.of(jar, without)) {
      assertThat(tool.succeed("dictionary %s --diff %s", EventStore.profile(), old))
          .startsWith("No changes");
    }
  }

  @Test
  void the_plain_jar_lists_only_the_changes_of_a_profile_since_a_branded_jar() throws Exception {
    var text =
        """
        { "id": "shop", "product": "Shop",
          "capture": { "shop": { "on": "exit of a.Shop.open()", "means": "started" } },
          "message": { "lanes": { "count": "3" } } }
        """;
    var profile = Files.writeString(directory.resolve("shop.json"), text);
    tool.succeed(
        "brand %s --profile %s --profile hikaricp --release 1.0.0 --set privacy=strict",
        jar, profile);
    assertThat(tool.succeed("dictionary %s --diff %s", profile, jar)).startsWith("No changes");

    Files.writeString(profile, text.replace("lanes", "tills"));
    assertThat(tool.succeed("dictionary %s --diff %s", profile, jar).lines())
        .filteredOn(line -> line.startsWith("- "))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("- added: tills"),
            line -> assertThat(line).isEqualTo("- removed: lanes"));
  }

  @Test
  void the_plain_jar_lists_what_it_would_send_beyond_a_stricter_jar() throws Exception {
    tool.succeed("brand %s --profile kafka --set privacy=strict", jar);

    assertThat(tool.succeed("dictionary kafka --diff %s", jar)).contains("- added: cluster.nodeId");
  }

  private JsonNode messageThatTheDocumentsDescribe(Path branded) throws Exception {
    var own = new AgentTool(directory, branded);
    var folder = Path.of(branded + ".documents");
    own.succeed("dictionary event-store --to %s", folder);
    try (var receiver = new Receiver();
        var file = new JarFile(branded.toFile())) {
      var command =
          new JavaCommand(directory).agent(branded, "first-report=PT1S,endpoint=" + receiver.url());
      try (var process = new EventStore(directory).start(command)) {
        receiver.awaitAny();
        assertThat(OurLines.complaints(process.console())).isEmpty();
      }
      var message = receiver.awaitAny();
      for (var name : List.of("TELEMETRY.md", "dictionary.md", "schema/event-store.json")) {
        var text = Files.readString(folder.resolve(name));
        assertThat(text).doesNotContain("hikariPools");
        assertThat(text.contains("parts")).as(name).isEqualTo(message.has("parts"));
      }
      assertThat(file.getInputStream(file.getEntry("META-INF/sbom/usage-telemetry.cdx.json")))
          .hasContent(own.succeed("manifest event-store"));
      return message;
    }
  }

  @Test
  void the_command_in_the_disclosure_works_in_the_folder_of_the_jar() throws Exception {
    var folder = Files.createDirectory(directory.resolve("PLANTED-folder"));
    var named = folder.resolve("Jo's $agent (1).jar");
    tool.succeed("brand %s --profile tomcat", named);
    var command = new JavaCommand(directory).agent(named, "");
    try (var process = new EmbeddedServer(directory).start(command)) {
      process.awaitOnConsole("dictionary tomcat");
      var typed = process.err().replaceFirst("(?s).*see what is collected: ([^\n]*).*", "$1");
      assertThat(typed).doesNotContain("PLANTED");
      assertThat(new JavaCommand(folder).program(Path.of("/bin/sh"), "-c", typed).succeed().out())
          .contains("## What is collected");
    }
  }

  /** The jar names the hooked classes in a constant; a product without a profile has none. */
  @Test
  void a_branded_jar_stays_dormant_in_a_tool_only_if_it_has_a_profile() throws Exception {
    tool.succeed("brand %s --set product=P --profile %s", jar, EventStore.profile());
    assertThat(countClassesLoadedInTool()).isEqualTo(3);
    tool.succeed("brand %s --set product=P", jar);
    assertThat(countClassesLoadedInTool()).isGreaterThan(3);
  }

  private long countClassesLoadedInTool() throws Exception {
    return new JavaCommand(directory)
        .option("-Xlog:class+load", "-javaagent:" + jar)
        .example("HelloWorld")
        .run()
        .out()
        .lines()
        .filter(line -> line.contains("dev.usagetelemetry."))
        .count();
  }

  @Test
  void lists_the_baked_in_settings_and_profiles() throws Exception {
    var profile = EventStore.profile();
    assertThat(tool.succeed("brand %s --set company=C --profile %s --profile kafka", jar, profile))
        .isEqualTo(
            jar + ": settings company; profiles event-store, kafka (built in); not signed\n");
    assertThat(readBrandProperties())
        .isEqualTo("company=C\nprofiles-of-the-brand=event-store,kafka\n");

    assertThat(new AgentTool(directory, jar).succeed("brand %s2 --set product=P", jar))
        .isEqualTo(jar + "2: settings company, product; not signed\n");
    tool.succeed("brand %s --set company=D", jar);
    assertThat(readBrandProperties()).isEqualTo("company=D\n");
  }

  @Test
  void the_documents_know_what_earlier_releases_send() throws Exception {
    var first = tool.run("brand", "1.jar", "--profile", profileWith("cache").toString());
    assertThat(first.err()).contains("add --release", "only shop").doesNotContain("kafka");
    tool.succeed("brand 2.jar --profile %s --since 1.jar --release 2.0", profileWith("audit"));
    tool.succeed("brand %s --profile %s --since 2.jar --release 3.0", jar, profileWith("tls"));

    new AgentTool(directory, jar).succeed("dictionary shop --to .");

    assertThat(Files.readString(directory.resolve("review.md")))
        .contains("- added: tls", "- removed: audit")
        .doesNotContain("cache");
    assertThat(Files.readString(directory.resolve("what-we-collect.html")))
        .contains("Shop 3.0", "<li>audit: true or false", "<li>cache: true or false")
        .doesNotContain("<li>tls", "<li>uptime");
  }

  @Test
  void the_release_backs_up_the_version_of_an_own_profile_but_not_of_a_built_in_one()
      throws Exception {
    var own =
        tool.run(
            "brand", "own.jar", "--profile", profileWith("tls").toString(), "--release", "2.0");
    var builtIn = tool.run("brand", "kafka.jar", "--profile", "kafka", "--release", "2.0");

    assertThat(own.err()).doesNotContain("--release");
    assertThat(
            new AgentTool(directory, directory.resolve("own.jar"))
                .succeed("dictionary shop --format fields"))
        .contains("version");
    assertThat(builtIn.exit()).isZero();
    assertThat(builtIn.err()).contains("kafka does not report --release", "--set version=");
  }

  @Test
  void the_release_does_not_replace_a_version_of_another_type() throws Exception {
    var profile = profileWith("version").toString();
    var result = tool.run("brand", "own.jar", "--profile", profile, "--release", "2.0");

    assertThat(result.err()).contains("shop does not report --release");
    assertThat(new AgentTool(directory, directory.resolve("own.jar")).succeed("dictionary shop"))
        .contains("| version | true or false |");
  }

  @Test
  void it_says_what_it_sends_only_if_it_cuts_the_version() throws Exception {
    var profile = profileWith("tls").toString();
    var cut = tool.run("brand", "1.jar", "--profile", profile, "--release", "2.0.0.AM26");
    var set = tool.run("brand", "2.jar", "--profile", profile, "--set", "version=2.1-nightly.7");
    var whole = tool.run("brand", "3.jar", "--profile", profile, "--release", "2.0.0.M26");

    assertThat(cut.exit()).isZero();
    assertThat(cut.err()).contains("2.0.0.AM26 is cut to 2.0.0,");
    assertThat(set.err()).contains("2.1-nightly.7 is cut to 2.1-SNAPSHOT,");
    assertThat(whole.err()).doesNotContain("is cut");
  }

  @Test
  void a_date_as_the_release_is_offered_in_a_form_that_works() throws Exception {
    var profile = profileWith("tls").toString();
    var date = tool.run("brand", "1.jar", "--profile", profile, "--release", "20250223");
    var offered = tool.run("brand", "2.jar", "--profile", profile, "--release", "20250223.0");

    assertThat(date.exit()).isEqualTo(2);
    assertThat(date.err()).contains("20250223.0");
    assertThat(offered.exit()).isZero();
    assertThat(offered.err()).doesNotContain("--release");
  }

  @Test
  void a_release_that_is_no_version_is_refused_unless_the_messages_get_another_version()
      throws Exception {
    var profile = profileWith("tls");
    for (var release : List.of("unspecified", "")) {
      var result = tool.run("brand", "1.jar", "--profile=" + profile, "--release", release);

      assertThat(result.exit()).isEqualTo(2);
      assertThat(result.err()).contains("--release is not a version", "shop reads none");
      assertThat(directory.resolve("1.jar")).doesNotExist();
    }

    tool.succeed("brand 2.jar --profile %s --release unspecified --set version=2.0", profile);
    Files.writeString(profile, Files.readString(profile).replaceAll("tls|flag", "version"));
    tool.succeed("brand 3.jar --profile %s --release unspecified", profile);
  }

  @Test
  void with_the_servers_classes_it_warns_of_a_start_that_does_not_exist() throws Exception {
    var classes = Built.jar("event-store.jar").toString();
    var result =
        tool.run(
            "brand", "1.jar", "--profile", profileWith("tls").toString(), "--classpath", classes);

    assertThat(result.exit()).isZero();
    assertThat(result.err()).containsPattern("warning about shop: .*a\\.Shop");
  }

  @Test
  void the_dictionary_takes_the_name_from_the_disclosure() throws Exception {
    tool.succeed("brand %s --profile %s --set product=%s", jar, profileWith("tls"), "Tix Server");

    assertThat(new AgentTool(directory, jar).succeed("dictionary %s", "tix server"))
        .contains("tls");
    assertThat(tool.succeed("dictionary %s", "H2 Database"))
        .isEqualTo(tool.succeed("dictionary h2"));
  }

  private Path profileWith(String flag) throws Exception {
    return Files.writeString(
        directory.resolve("shop.json"),
        """
        {
          "id": "shop", "product": "Shop",
          "capture": { "server": { "on": "exit of a.Shop.start()", "means": "started" } },
          "message": { "%s": { "flag": "server.on" } }
        }
        """
            .formatted(flag));
  }

  private String readBrandProperties() throws Exception {
    try (var file = new JarFile(jar.toFile());
        var in = file.getInputStream(file.getEntry("agent/brand.properties"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void overwrites_nothing_but_a_branded_jar() throws Exception {
    Files.copy(Built.agent(), jar);
    var profile = Files.writeString(directory.resolve("my.json"), "{}");
    var link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("gone"));
    for (var taken : List.of(jar, profile, link)) {
      var refused = tool.run("brand", taken.toString(), "--set", "company=C");
      assertThat(refused.exit()).isEqualTo(2);
      assertThat(refused.err()).startsWith("brand: JAR exists and was not written by brand");
    }
    assertThat(jar).hasSameBinaryContentAs(Built.agent());
    assertThat(profile).hasContent("{}");

    Files.delete(jar);
    var victim = Files.writeString(directory.resolve("victim"), "mine");
    Files.createSymbolicLink(directory.resolve("my.jar.part"), victim);
    tool.succeed("brand %s --set company=C", jar);
    assertThat(victim).hasContent("mine");
  }

  @Test
  void a_signed_jar_still_works_as_an_agent() throws Exception {
    var signed =
        tool.command("brand", jar.toString(), "--set", "company=C")
            .argument("--keystore", Certificate.createIn(directory).toString())
            .argument("--alias", "x", "--storepass-env", "STOREPASS")
            .variable("STOREPASS", Certificate.PASSWORD)
            .succeed();
    assertThat(signed.out()).endsWith("; signed with the key x\n");
    assertThat(verify(jar)).contains("jar verified.");
    assertThat(new JavaCommand(directory).agent(jar, "").jar(jar, "version").run().out())
        .startsWith("Usage Telemetry Agent ");

    var again = directory.resolve("again.jar");
    new AgentTool(directory, jar).succeed("brand %s --set product=P", again);
    assertThat(verify(again)).contains("jar is unsigned.");
  }

  private String verify(Path signed) throws Exception {
    return new JavaCommand(directory)
        .program(Built.jdk().resolve("bin/jarsigner"), "-verify", signed.toString())
        .run()
        .out();
  }
}
