package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** A server without a random id of its own, whose profile asks the agent to store a key. */
@Tag("full")
@Tag("any-jdk")
class StoredKeyIT {

  private static final String FILE = "shop-telemetry-key.txt";
  private static final String SHOWN = "\"uptime\"";
  private static final String NODE_ID = "\"cluster\": { \"nodeId\": { \"id\": \"'one'\" } },";

  @TempDir static Path classes;
  @TempDir Path directory;

  private Path home;
  private Path profile;

  @BeforeAll
  static void compile() throws IOException {
    ClientSources.compile(Built.jdk(), ".", "old-java/OldServer.java", classes);
  }

  @BeforeEach
  void install() throws IOException {
    home = Files.createDirectory(directory.resolve("PLANTED-home"));
    profile = Resource.file("/stored-key.json");
  }

  @Test
  void five_servers_that_start_three_times_on_each_of_two_days_are_five_installations()
      throws Exception {
    var schema = AgentTool.in(directory).succeed("dictionary %s --format json-schema", profile);
    var option = "--schema=" + Files.writeString(directory.resolve("shop.json"), schema);
    var data = "--data=" + directory.resolve("messages");
    for (var day : List.of("2026-11-10", "2026-11-11")) {
      var command = collectorOn(day, "run", "--port=0", "--per-address=0", data, option);
      try (var collector = CollectorJar.listening(command, directory)) {
        for (var start = 1; start <= 3; start++) {
          var servers = new ArrayList<JavaProcess>();
          try {
            for (var each = 0; each < 5; each++) {
              home = Files.createDirectories(directory.resolve("server-" + each));
              servers.add(server("endpoint=" + collector.url()).start());
            }
            collector.awaitMessages(5 * start);
          } finally {
            servers.forEach(JavaProcess::close);
          }
        }
        collector.stop();
      }
    }

    collectorOn("2026-11-12", "publish", "--min-group=1", "--to=page", data, option).succeed();

    var figures = JsonMapper.shared().readTree(directory.resolve("page/figures.json"));
    var headline = figures.at("/products/0/headlines/0");
    assertThat(headline.path("number") + " " + headline.path("words").asString())
        .isEqualTo("5 installations from 2026-11-10 to 2026-11-11");
  }

  private JavaCommand collectorOn(String day, String... words) {
    return CollectorJar.command(directory, words)
        .variable("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1")
        .variable("FAKETIME", "@" + day + " 12:00:00")
        .variable("TZ", "UTC")
        .variable("FAKETIME_DONT_FAKE_MONOTONIC", "1")
        .variable("FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  @Test
  void after_an_opt_out_no_system_call_names_the_file_and_it_stays() throws Exception {
    try (var receiver = new Receiver()) {
      var endpoint = "endpoint=" + receiver.url();
      assertThat(callsOnFiles(server(endpoint))).as("the control").contains(FILE);
      var key = Files.readString(home.resolve(FILE));

      assertThat(callsOnFiles(server(endpoint).variable("DO_NOT_TRACK", "1"))).doesNotContain(FILE);
      assertThat(home.resolve(FILE)).hasContent(key);
    }
  }

  private String callsOnFiles(JavaCommand server) throws IOException {
    var trace = directory.resolve("strace.txt");
    server.under("strace", "-f", "--seccomp-bpf", "-qq", "-e", "trace=file", "-o", "" + trace);
    showOneMessage(server);
    return Files.readString(trace);
  }

  @ParameterizedTest
  @ValueSource(strings = {"consent=opt-in", "ids=process", "ids=none", "privacy=strict"})
  void no_file_is_made_for_a_message_without_lasting_ids(String setting) throws Exception {
    showOneMessage(server("ledger=ledger," + setting));

    assertThat(home).isEmptyDirectory();
  }

  @Test
  void without_an_endpoint_only_a_ledger_needs_the_file() throws Exception {
    showOneMessage(server("company=Example"));
    assertThat(home).isEmptyDirectory();

    assertThat(showOneMessage(server("ledger=ledger")))
        .contains("the file " + FILE + " now holds a random key")
        .doesNotContain("PLANTED-home", "property('home')", key());
    assertThat(showOneMessage(server("ledger=ledger"))).doesNotContain(FILE);
  }

  @Test
  void no_file_is_made_if_nobody_can_see_the_disclosure() throws Exception {
    var unseen = server("ledger=ledger").under("sh", "-c", "exec \"$@\" >/dev/null 2>&1", "sh");
    try (var process = unseen.start()) {
      Wait.until(() -> directory.resolve("ledger").toFile().length() > 0);
      assertThat(home).as(process.console()).isEmptyDirectory();
    }
  }

  @Test
  void commands_and_documents_name_the_file_and_do_not_make_it() throws Exception {
    var tool = AgentTool.in(directory);
    try (var process = program().agent("profiles=" + profile + ",ledger=ledger").start()) {
      process.awaitOnConsole("For more information, see");

      assertThat(tool.succeed("explain %s", process.pid()))
          .contains("Key file   " + FILE)
          .doesNotContain("PLANTED-home");
    }
    var trial = program().underAgentTool("preview", "--profile", profile.toString()).succeed();
    assertThat(trial.out()).contains("nodeId");
    assertThat(trial.err()).contains("are temporary", FILE).doesNotContain("pseudonymKey");
    assertThat(home).isEmptyDirectory();

    tool.succeed("dictionary %s --to documents", profile);
    for (var document : List.of("TELEMETRY.md", "what-we-collect.html")) {
      assertThat(directory.resolve("documents").resolve(document))
          .content()
          .containsSubsequence(
              "What is written to disk", FILE, "property('home')", "An opt-out prevents");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "missing"})
  void a_preview_names_a_key_that_has_no_folder(String folder) throws Exception {
    var trial =
        program()
            .option("-Dhome=" + folder)
            .underAgentTool("preview", "--profile", profile.toString());

    assertThat(trial.succeed().err())
        .containsSubsequence("Absent", "pseudonymKey: storedIn does not give exactly one folder")
        .doesNotContain("are temporary");
  }

  @Test
  void a_preview_has_the_lasting_id_once_a_message_has_had_it() throws Exception {
    try (var receiver = new Receiver();
        var process = server("endpoint=" + receiver.url()).start()) {
      var sent = receiver.awaitAny().at("/cluster/nodeId").asString();
      var preview = AgentTool.in(directory).run("preview", Long.toString(process.pid()));

      assertThat(preview.out()).contains("\"nodeId\": \"" + sent + "\"");
      assertThat(preview.err()).doesNotContain("temporary", "pseudonymKey");
    }
  }

  @Test
  void a_yes_to_a_release_without_the_file_covers_neither_the_file_nor_its_ids() throws Exception {
    var text = Files.readString(profile).replace("\"message\": {", "\"message\": { " + NODE_ID);
    var first = release("first", text.replaceFirst("\"pseudonymKey.*", ""));
    var second = release("second", text, "--since", first.toString());
    try (var receiver = new Receiver()) {
      var settings = "first-report=PT0.1S,endpoint=" + receiver.url();
      try (var process = program().agent(second, settings + ",optin=" + fieldsOf(first)).start()) {
        assertThat(receiver.awaitAny().has("cluster")).as(process.console()).isFalse();
        assertThat(home).isEmptyDirectory();
      }
      try (var process = program().agent(second, settings + ",optin=" + fieldsOf(second)).start()) {
        Wait.until(() -> receiver.bodies().toString().contains("nodeId"));
        assertThat(home.resolve(FILE)).as(process.console()).isNotEmptyFile();
      }
    }
  }

  private Path release(String name, String text, String... more) throws IOException {
    var jar = directory.resolve(name + ".jar");
    var file = Files.writeString(directory.resolve(name + ".json"), text);
    AgentTool.in(directory)
        .command("brand", jar.toString(), "--profile", file.toString(), "--set", "consent=opt-in")
        .argument(more)
        .succeed();
    return jar;
  }

  private String fieldsOf(Path jar) throws IOException {
    return new AgentTool(directory, jar)
        .succeed("dictionary shop --format fields")
        .split("\t", 2)[0];
  }

  @Test
  void a_component_stores_no_key_and_adds_no_id() throws Exception {
    var text = Files.readString(profile);
    var product =
        Files.writeString(directory.resolve("a.json"), text.replaceFirst("\"pseudonymKey.*", ""));
    var component =
        Files.writeString(
            directory.resolve("b.json"),
            text.replace("\"id\": \"shop\",", "\"id\": \"cart\", \"rank\": \"component\","));
    var settings = "first-report=PT0.1S,ledger=ledger,profiles=" + product + ":" + component;

    assertThat(showOneMessage(program().agent(settings)))
        .contains("\"cart\"")
        .doesNotContain("nodeId");
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void a_file_that_cannot_be_used_is_named_once_and_the_messages_leave() throws Exception {
    Files.writeString(home.resolve(FILE), "notes");
    try (var receiver = new Receiver();
        var process = server("interval=PT0.2S,endpoint=" + receiver.url()).start()) {
      Wait.until(() -> receiver.bodies().size() >= 3);

      assertThat(process.console()).containsOnlyOnce(FILE + " holds no key");
      assertThat(receiver.bodies()).allMatch(message -> message.contains("-8efe-befe-"));
    }
  }

  @Test
  void without_hard_links_the_file_is_still_made() throws Exception {
    var server = server("ledger=ledger");
    var trace = directory.resolve("strace.txt");
    server.under(
        "strace",
        "-f",
        "--seccomp-bpf",
        "-qq",
        "-o",
        "" + trace,
        "-e",
        "trace=?link,linkat",
        "-e",
        "inject=?link,linkat:error=EOPNOTSUPP");

    assertThat(showOneMessage(server)).contains(FILE + " now holds a random key");
    assertThat(trace).content().contains("EOPNOTSUPP");
    assertThat(home.toFile().list()).containsExactly(FILE);
  }

  @ParameterizedTest
  @CsvSource({"002, rw-r-----", "027, rw-r-----", "077, rw-------"})
  void a_new_file_follows_the_umask(String umask, String mode) throws Exception {
    var script = "umask " + umask + "; exec \"$@\"";
    showOneMessage(server("ledger=ledger").under("sh", "-c", script, "sh"));

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve(FILE))))
        .isEqualTo(mode);
  }

  private String key() throws IOException {
    return Files.readString(home.resolve(FILE)).replaceFirst("(?s).*key=", "").strip();
  }

  private static String showOneMessage(JavaCommand server) throws IOException {
    try (var process = server.start()) {
      process.awaitOnConsole(SHOWN);
      process.say("stop");
      process.awaitExit();
      return process.console();
    }
  }

  private JavaCommand server(String settings) {
    return program().agent("profiles=" + profile + ",first-report=PT0.1S," + settings);
  }

  private JavaCommand program() {
    return new JavaCommand(directory)
        .option("-Dhome=" + home)
        .main(classes.toString(), "planted.OldServer", "serve");
  }
}
