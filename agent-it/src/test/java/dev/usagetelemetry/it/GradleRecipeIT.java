package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Conda;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.host.VendorsProject;
import dev.usagetelemetry.it.process.Network;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe of docs/branding.md with a real Gradle. */
@Tag("full")
@Tag("any-jdk")
class GradleRecipeIT {

  private static final String PROJECT =
      """
      plugins { id 'java' }
      repositories { flatDir { dirs '.' } }
      dependencies { compileOnly files('platform.jar') }
      """;

  @TempDir Path directory;

  @Test
  void the_recipe_writes_the_jar_and_its_documents_and_fails_for_a_renamed_member()
      throws Exception {
    var assemble =
        Conda.environment("gradle", "9.3.1").resolve("bin/gradle")
            + " --offline --no-daemon --gradle-user-home .home --warning-mode fail assemble";
    var recipe =
        FencedBlock.in(Built.documents().resolve("branding.md")).stream()
            .filter(block -> block.language().equals("groovy"))
            .findFirst()
            .orElseThrow();
    Files.writeString(directory.resolve("build.gradle"), PROJECT + recipe.text());
    Files.writeString(directory.resolve("settings.gradle"), "rootProject.name = 'job-server'");
    var project = new VendorsProject(directory);
    project.writePlatform();
    project.serverHas("count");
    project.profileReads("count");

    try (var terminal = new Terminal(directory, Network.createIsolated(directory))) {
      terminal.run(assemble);
      assertThat(directory.resolve("build/usage-telemetry/TELEMETRY.md"))
          .content()
          .contains("Example Ltd", "queues.count", "NightlyBackup");

      project.profileAlsoCountsAt("entry of jobs.Server.execute(jobs.Task)");
      assertThat(terminal.fail(assemble))
          .containsPattern("error +capture.tasks: .*execute exists in no");

      project.profileReads("count");
      project.serverHas("total");
      assertThat(terminal.fail(assemble)).contains("message.queues.count: resolves in no version");
    }
  }
}
