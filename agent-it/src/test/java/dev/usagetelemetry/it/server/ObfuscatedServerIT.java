package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.ProGuard;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A vendor ships a server through the real ProGuard. The true values are in its main method. */
class ObfuscatedServerIT {

  private static final String ADVICE = "take it at the entry";

  private static final String SEND =
      """
      "sent": { "on": "exit of com.example.Server.send(..)", "keep": "count", "add": "argument 1" }
      """;

  private static final String SESSIONS =
      """
      "sessions": { "on": "entry of com.example.Server.connect(..)", "take": "argument 1",
        "keep": "all", "until": "exit of com.example.Server.%s(..)" }
      """;

  /** The second place brings an object after the first was refused. */
  private static final String SIZE =
      """
      "size": { "take": "argument 1", "on": [
        "exit of com.example.Server.send(int, java.lang.String)",
        "entry of com.example.Server.send(int)"] }
      """;

  private static final String WRITTEN =
      """
      "written": { "on": "exit of com.example.Server.write(..)", "take": "argument 1" }
      """;

  private static Path classes;

  /** After ProGuard with its optimizer, and without the manual's rules. */
  private static String optimized;

  @TempDir Path directory;

  @AutoClose private final Receiver vendor = new Receiver();

  ObfuscatedServerIT() throws IOException {}

  @BeforeAll
  static void ship(@TempDir Path shared) throws IOException {
    classes =
        ClientSources.compile(
            Built.jdk(), ".", "obfuscated/Server.java", shared.resolve("classes"));
    var rules = "-injars '%s'(**.class)\n-keep class com.example.Server { public *; }";
    optimized = ProGuard.run(shared, rules.formatted(classes)).toString();
  }

  @Test
  void an_exit_gets_the_parameters_that_the_method_has_dropped() throws Exception {
    writeProfile(
        """
        "built": { "on": "construction of com.example.Server(..)" },
        "bytes": { "on": "exit of com.example.Server.grind(..)", "take": "argument 1",
          "if": "argument 2 = 'rye'" }
        """,
        """
        "lanes": { "number": "built.lanes" }, "bytes": { "number": "bytes" }
        """);

    assertThat(firstValues(optimized)).hasToString("{\"lanes\":3,\"bytes\":700}");
    assertThat(check(optimized).exit()).isZero();
  }

  @Test
  void a_capture_that_has_lost_a_place_is_left_out_and_each_tool_says_why() throws Exception {
    writeProfile(
        SEND
            + ","
            + SIZE
            + """
            , "closed": { "on": "entry of com.example.Server.close(..)", "keep": "count",
              "after": "size" }
            """,
        """
        "lanes": { "number": "server.lanes" }, "sent": { "count": "sent" },
        "size": { "number": ["size", "0"] }, "hasSize": { "flag": "size exists" },
        "closed": { "count": "closed" }
        """);
    assertThat(firstValues(classes.toString()))
        .hasToString("{\"lanes\":3,\"sent\":1000,\"size\":100,\"hasSize\":true,\"closed\":1}");

    try (var second = new Receiver();
        var server = start(optimized, second)) {
      assertThat(second.awaitAny().path("values")).hasToString("{\"lanes\":3}");
      server.awaitOnConsole(ADVICE);
      assertThat(AgentTool.in(directory).succeed("explain %s", server.pidOfJvm())).contains(ADVICE);
    }
    var checked = check(optimized);
    assertThat(checked.exit()).isEqualTo(1);
    assertThat(checked.out())
        .containsPattern("error +capture.sent: .*" + ADVICE)
        .containsPattern("error +capture.size: .*" + ADVICE);
  }

  @Test
  void an_opt_out_that_reads_such_a_capture_holds_the_messages_back() throws Exception {
    writeProfile(SIZE, "\"lanes\": { \"number\": \"server.lanes\" }", "size exists and size = 900");

    try (var server = start(optimized, vendor)) {
      server.awaitOnConsole("which counts as opted out:");
      assertThat(server.console()).contains(ADVICE);
      assertThat(vendor.bodies()).isEmpty();
    }
  }

  @Test
  void a_set_that_cannot_shrink_has_no_fields_but_still_serves_an_opt_out() throws Exception {
    var fields =
        "\"lanes\": { \"number\": \"server.lanes\" }, \"open\": { \"count\": \"sessions\" }";
    writeProfile(SESSIONS.formatted("close"), fields, "count(sessions) > 9");
    assertThat(firstValues(classes.toString())).hasToString("{\"lanes\":3,\"open\":2}");
    assertThat(firstValues(optimized)).hasToString("{\"lanes\":3}");

    writeProfile(SESSIONS.formatted("renamed"), fields, "count(sessions) > 9");
    assertThat(firstValues(classes.toString())).hasToString("{\"lanes\":3}");
  }

  @Test
  void a_slot_that_the_optimizer_has_reused_is_refused() throws Exception {
    writeProfile(
        WRITTEN,
        "\"lanes\": { \"number\": \"server.lanes\" }, \"written\": { \"number\": \"written\" }");

    var checked = check(optimized);

    assertThat(checked.exit()).isEqualTo(1);
    assertThat(checked.out())
        .containsPattern("error +capture.written: .* overwrites that argument");
    assertThat(firstValues(optimized)).hasToString("{\"lanes\":3}");
    assertThat(check(classes.toString()).out()).doesNotContain("overwrites");
  }

  @Test
  void the_manuals_rules_keep_the_values_of_java() throws Exception {
    writeProfile(
        WRITTEN
            + ", \"merges\": { \"on\": \"entry of com.example.Server.merge()\", \"keep\": \"count\" }"
            + ", \"tries\": { \"on\": \"entry of com.example.Server.deliver(..)\", \"keep\": \"count\" }",
        """
        "written": { "number": "written" }, "merges": { "count": "merges" },
        "tries": { "count": "tries" },
        "store": { "token": "simpleName(server.store)", "of": { "RocksStore": "Rocks" },
          "else": "Other" }
        """);
    var shipped = withTheManualsRules("-injars '%s'(**.class)".formatted(classes));

    assertThat(firstValues(shipped))
        .hasToString("{\"written\":4096,\"merges\":5,\"tries\":3,\"store\":\"Rocks\"}");
    assertThat(check(shipped).out()).startsWith("0 findings");
  }

  @Test
  void the_manuals_rules_keep_the_values_of_kotlin() throws Exception {
    var library = compileKotlin();
    writeProfile(
        """
        "calls": { "on": "entry of com.example.Server.fetch(..)", "keep": "count" },
        "unused": { "on": "entry of com.example.Server.fetch(..)", "take": "argument 2" }
        """,
        "\"calls\": { \"count\": \"calls\" }, \"unused\": { \"number\": \"unused\" }");
    var jarsToShip = "-injars '%s'(**.class)\n-injars '%s'(!META-INF/**)";

    assertThat(firstValues(withTheManualsRules(jarsToShip.formatted(compiled(), library))))
        .hasToString("{\"calls\":1,\"unused\":7}");
  }

  @Test
  void a_kotlin_constructor_with_a_default_value_keeps_its_hook() throws Exception {
    var library = compileKotlin();
    var capture =
        "\"size\": { \"on\": \"construction of com.example.Server(%s)\", \"take\": \"argument 1\" }";
    var classPath = compiled() + File.pathSeparator + library;

    for (var parameters : new String[] {"..", "int"}) {
      writeProfile(capture.formatted(parameters), "\"size\": { \"number\": \"size\" }");
      assertThat(check(classPath).out()).startsWith("0 findings");
      assertThat(firstValues(classPath)).hasToString("{\"size\":4}");
    }
  }

  @Test
  void the_manuals_rules_keep_the_values_of_groovy() throws Exception {
    var library = compileGroovy();
    writeProfile(
        "\"calls\": { \"on\": \"entry of com.example.Server.fetch(..)\", \"keep\": \"count\" }",
        "\"calls\": { \"count\": \"calls\" }");
    var shipped =
        withTheManualsRules("-injars '%s'\n-libraryjars '%s'".formatted(compiled(), library));

    assertThat(firstValues(shipped + File.pathSeparator + library)).hasToString("{\"calls\":1}");
  }

  /** In Groovy's table of local variables, a parameter does not span its whole method. */
  @Test
  void check_does_not_take_an_assignment_in_groovy_for_a_reused_slot() throws Exception {
    var library = compileGroovy();
    writeProfile(
        "\"size\": { \"on\": \"exit of com.example.Server.resize(..)\", \"take\": \"argument 1\" }",
        "\"size\": { \"number\": \"size\" }");

    assertThat(check(compiled() + File.pathSeparator + library).out()).startsWith("0 findings");
  }

  /**
   * Returns the jar of Kotlin's library. Kotlin 2.2 would keep an unused argument for debuggers.
   */
  private Path compileKotlin() throws IOException {
    var compiler = "org.jetbrains.kotlin:kotlin-compiler-embeddable:2.2.0";
    var jars = Artifacts.folder("whole-kotlin-compiler-embeddable-2.2.0", compiler);
    var library = jars.resolve("kotlin-stdlib-2.2.0.jar");
    compile(
        jars,
        "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler -no-stdlib -no-reflect -language-version 2.1"
            + " -api-version 2.1",
        library,
        "Server.kt");
    return library;
  }

  /** Returns the jar of Groovy's runtime. */
  private Path compileGroovy() throws IOException {
    var jars = Artifacts.folder("whole-groovy-4.0.28", "org.apache.groovy:groovy:4.0.28");
    var library = jars.resolve("groovy-4.0.28.jar");
    compile(jars, "org.codehaus.groovy.tools.FileSystemCompiler", library, "Server.groovy");
    return library;
  }

  private void compile(Path jars, String compiler, Path library, String source) throws IOException {
    new JavaCommand(directory)
        .mainLine(jars + "/*", compiler)
        .argument("-cp", library.toString(), "-d", compiled().toString())
        .argument(Built.source("obfuscated/" + source).toString())
        .waitingUpTo(Duration.ofMinutes(5))
        .succeed();
  }

  private Path compiled() {
    return directory.resolve("compiled");
  }

  private String withTheManualsRules(String jars) throws IOException {
    var rules =
        FencedBlock.in(Built.documents().resolve("profile-reference.md")).stream()
            .filter(block -> block.language().equals("proguard"))
            .findFirst()
            .orElseThrow();
    return ProGuard.run(directory, jars + "\n" + rules.text()).toString();
  }

  private void writeProfile(String captures, String fields) throws IOException {
    writeProfile(captures, fields, "false");
  }

  private void writeProfile(String captures, String fields, String optOut) throws IOException {
    Files.writeString(
        directory.resolve("server.json"),
        """
        { "id": "server", "product": "Server",
          "capture": {
            "server": { "on": "exit of com.example.Server.open()", "means": "started" }, %s },
          "optOut": { "if": "%s", "setting": "statistics" },
          "message": { "values": { %s } } }
        """
            .formatted(captures, optOut, fields));
  }

  private JavaCommand.Result check(String classPath) throws IOException {
    return AgentTool.in(directory).run("check", "server.json", "--classpath", classPath);
  }

  private JsonNode firstValues(String classPath) throws IOException {
    try (var receiver = new Receiver();
        var server = start(classPath, receiver)) {
      server.awaitOnConsole("collects usage data");
      return receiver.awaitAny().path("values");
    }
  }

  private JavaProcess start(String classPath, Receiver receiver) throws IOException {
    return new JavaCommand(directory)
        .agent(QuickSettings.reportingTo(receiver) + ",profiles=server.json")
        .main(classPath, "com.example.Server")
        .start();
  }
}
