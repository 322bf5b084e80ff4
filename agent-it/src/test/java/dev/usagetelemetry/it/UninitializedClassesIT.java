package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent runs no initializer of a class that a real JVM has only loaded. */
@Tag("full")
@Tag("any-jdk")
class UninitializedClassesIT {

  /** These fields need no initializer: an interface's method, and two compile-time constants. */
  private static final String POOL = "\"poolSize\":5,\"poolVersion\":\"2.4.1\",\"poolLimit\":8";

  private static final Outcome ALL_PARTS =
      new Outcome(
          "{\"hasMailer\":true,\"mailCount\":2,\"cacheSize\":3,\"isFast\":true,"
              + POOL
              + ",\"idleCount\":4}",
          List.of("Mailer", "Cache", "Mode", "Pool", "Logging"));
  private static final Outcome ONLY_LOADED =
      new Outcome("{\"hasMailer\":true," + POOL + "}", List.of());

  @TempDir static Path build;
  @TempDir Path directory;

  /** The section {@code parts} of a message, and the parts that were initialized. */
  private record Outcome(String section, List<String> initialized) {}

  /** Makes a jar, since an AOT cache takes no classes from a folder. */
  @BeforeAll
  static void pack() throws IOException {
    var jdk = Jdk.required(8);
    ClientSources.compile(jdk, ".", "parts/PartsServer.java", build);
    new JavaCommand(build).program(jdk.resolve("bin/jar"), "cf", "parts.jar", "parts").succeed();
  }

  @Test
  void an_aot_cache_loads_the_parts_of_its_training_run_and_none_is_initialized() throws Exception {
    var cache = directory.resolve("parts.aot");
    var training = server(25, "use").option("-XX:AOTCacheOutput=" + cache);
    try (var process = training.agent("profiles=" + Resource.file("/parts.json")).start()) {
      process.say("stop");
      assertThat(process.awaitExit()).as(process.console()).isZero();
    }
    var cached = new String[] {"-XX:AOTMode=on", "-XX:AOTCache=" + cache};

    assertThat(run(server(25, "plain")).section()).as("no cache").contains("\"hasMailer\":false");
    assertThat(run(server(25, "use").option(cached))).as("the control").isEqualTo(ALL_PARTS);
    assertThat(run(server(25, "plain").option(cached))).isEqualTo(ONLY_LOADED);
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 11, 17, 25})
  void a_part_is_read_only_if_the_server_has_initialized_it(int release) throws Exception {
    assertThat(run(server(release, "use"))).as("the control").isEqualTo(ALL_PARTS);
    assertThat(run(server(release, "load"))).isEqualTo(ONLY_LOADED);
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 25})
  void a_switch_in_an_uninitialized_class_holds_the_messages_back(int release) throws Exception {
    var optOut =
        """
        "optOut": { "if": ["static(parts.PartsServer$Mailer).QUIET", "false"], "setting": "quiet=true" },
        "message":\
        """;
    var text = Files.readString(Resource.file("/parts.json")).replace("\"message\":", optOut);
    var profile = Files.writeString(directory.resolve("switch.json"), text);

    assertThat(run(server(release, "use"), profile)).as("the control").isEqualTo(ALL_PARTS);
    try (var receiver = new Receiver();
        var process = server(release, "load").agent(settings(profile, receiver)).start()) {
      process.awaitOnConsole("\"uptime\"");

      assertThat(process.console()).contains("not sent", "the server has not initialized");
      assertThat(process.out()).isEmpty();
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  private Outcome run(JavaCommand server) throws IOException {
    return run(server, Resource.file("/parts.json"));
  }

  private Outcome run(JavaCommand server, Path profile) throws IOException {
    try (var receiver = new Receiver();
        var process = server.agent(settings(profile, receiver)).start()) {
      var section = receiver.awaitAny().path("parts").toString();
      process.say("stop");
      assertThat(process.awaitExit()).isZero();
      var lines = process.out().lines();
      return new Outcome(
          section, lines.map(line -> line.replace(" is initialized by main", "")).toList());
    }
  }

  private static String settings(Path profile, Receiver receiver) {
    return "profiles=" + profile + ",first-report=PT0.1S,endpoint=" + receiver.url();
  }

  private JavaCommand server(int release, String mode) {
    return new JavaCommand(directory)
        .on(Jdk.required(release))
        .main(build.resolve("parts.jar").toString(), "parts.PartsServer", mode);
  }
}
