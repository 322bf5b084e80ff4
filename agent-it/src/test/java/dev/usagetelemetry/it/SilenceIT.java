package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.Silence;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The agent does not change the output or the exit status of other programs in a server's image.
 */
class SilenceIT {

  /** JDK tools that open a window, serve forever, or wait for one that does. */
  private static final Set<String> DO_NOT_TERMINATE =
      Set.of("jconsole", "jshell", "jwebserver", "rmiregistry", "jstatd", "jhsdb", "jdb");

  @TempDir Path directory;

  @Test
  @Tag("full")
  void jdk_tools_behave_the_same() throws Exception {
    for (var tool : programs(Built.jdk().resolve("bin"))) {
      if (!DO_NOT_TERMINATE.contains(tool.getFileName().toString())) {
        Silence.in(directory)
            .assertSameResults(
                List.of("-help", "--version"), (command, line) -> command.program(tool, line));
      }
    }
  }

  @Test
  void adds_no_output_to_the_kafka_uuid_tool() throws Exception {
    var result =
        new JavaCommand(directory)
            .agent("")
            .main(
                Kafka.classPath(TestedVersions.newest("kafka")),
                "kafka.tools.StorageTool",
                "random-uuid")
            .succeed();
    assertThat(result.out()).matches("[A-Za-z0-9_-]{22}\n");
    assertThat(result.errOfTheProgram()).isEmpty();
  }

  private static List<Path> programs(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files.filter(Files::isExecutable).filter(Files::isRegularFile).sorted().toList();
    }
  }
}
