package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.OldJava;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.ServerFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The main test of each server that has an {@code old-java.txt}, on those JDKs. */
class OldJavaServersIT {

  @TempDir Path directory;

  static List<Arguments> runs() throws IOException {
    var runs = new ArrayList<Arguments>();
    for (var id : ServerFolder.serverIds()) {
      if (OldJava.of(id).isPresent()) {
        for (var run : OldJava.runs(id)) {
          runs.add(Arguments.of(Named.of(id, ServerTrial.of(id)), run));
        }
      }
    }
    return runs;
  }

  @ParameterizedTest
  @MethodSource("runs")
  void it_reports_what_it_is_and_follows_its_users(ServerTrial<?> trial, Run run) throws Exception {
    trial.assertFollowsItsUsersOn(run, directory);
  }
}
