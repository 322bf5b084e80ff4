package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.ManyRoutes;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code preview} makes the lists of a profile itself, before a branded jar exists. */
@Tag("full")
class PreviewWithListsIT {

  private static final String PROFILES = "USAGE_TELEMETRY_PROFILES";

  /** Loads the server from a jar that no argument names, as Tomcat's launcher does. */
  private static final String LAUNCHER =
      """
      public class Launcher {
        public static void main(String[] arguments) throws Exception {
          var jar = new java.io.File("lib/shop.jar").toURI().toURL();
          var main = new java.net.URLClassLoader(new java.net.URL[] {jar}).loadClass(arguments[0]);
          main.getMethod("main", String[].class).invoke(null, (Object) new String[] {"3"});
        }
      }
      """;

  private final String java = Built.jdk().resolve("bin/java").toString();

  @TempDir Path directory;

  @BeforeEach
  void buildTheServer() throws Exception {
    ManyRoutes.build(directory, 3);
  }

  @Test
  void from_the_class_path_of_the_command() throws Exception {
    var preview =
        preview(java, "-Dusage.telemetry.profiles=shop.json", "-cp", "classes:customer")
            .argument(ManyRoutes.MAIN_CLASS, "3");
    assertCounts(preview);
  }

  @Test
  void from_the_class_path_that_a_script_sets() throws Exception {
    var script = "exec '%s' -cp classes:customer %s 3\n".formatted(java, ManyRoutes.MAIN_CLASS);
    Files.writeString(directory.resolve("start.sh"), script);
    assertCounts(preview("sh", "start.sh").variable(PROFILES, "shop.json"));
  }

  @Test
  void from_the_jars_that_a_launcher_opens() throws Exception {
    Files.createDirectory(directory.resolve("lib"));
    Files.writeString(directory.resolve("Launcher.java"), LAUNCHER);
    new JavaCommand(directory)
        .program(Built.jdk().resolve("bin/jar"), "cf", "lib/shop.jar")
        .argument("-C", "classes", ".", "-C", "customer", ManyRoutes.CUSTOMERS_CLASS_FILE)
        .succeed();
    assertCounts(
        preview(java, "Launcher.java", ManyRoutes.MAIN_CLASS).variable(PROFILES, "shop.json"));
  }

  @Test
  void and_names_a_mistake_in_a_list() throws Exception {
    var profile = directory.resolve("shop.json");
    Files.writeString(profile, Files.readString(profile).replace(".Command", ".Comand"));
    var result =
        preview(java, "-cp", "classes:customer", ManyRoutes.MAIN_CLASS, "3")
            .variable(PROFILES, "shop.json")
            .run();
    assertThat(result.exit()).isEqualTo(1);
    assertThat(result.err()).containsPattern("shop.json:8: there is no class .*Comand \\(did you");
  }

  private JavaCommand preview(String... command) {
    return AgentTool.in(directory).command("preview", "--").argument(command);
  }

  private static void assertCounts(JavaCommand preview) throws Exception {
    var message = Receiver.parse(preview.succeed().out());
    assertThat(message.at("/routes/Route2Get").asInt()).isEqualTo(1);
    assertThat(message.at("/commands/Route2").asInt()).isEqualTo(1);
  }
}
