package dev.usagetelemetry.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.count.Counts;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.expression.Purpose;
import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.ProfileReader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A capture that keeps all can be read with and without {@code [*]}. */
class KeepAllTest {

  record Worker(int load) {
    List<Integer> queue() {
      return List.of(load, 10);
    }
  }

  private static final Profile PROFILE =
      OneServer.profile(
          """
          "capture": {
            "workers": { "on": "construction of %1$s(..)", "keep": "all", "means": "started" },
            "queues": { "on": "exit of %1$s.queue()", "take": "return", "keep": "all" }
          }
          """
              .formatted(Worker.class.getName()));

  private final List<Worker> workers = List.of(new Worker(3), new Worker(4));
  private final List<List<Integer>> queues = workers.stream().map(Worker::queue).toList();

  @ParameterizedTest
  @CsvSource({
    "sum(workers[*].load()), 7",
    "sum(workers.load()), 7",
    "count(workers[*]), 2",
    "count(workers[*][where it.load > 3]), 1",
    "sum(workers[*].queue()[*]), 27",
    "count(queues), 2",
    "sum(queues[*]), 27"
  })
  void check_accepts_it_and_the_agent_reads_it(String expression, long value) throws Exception {
    var captured = new CapturedObjects();
    workers.forEach(each -> captured.keep(PROFILE.hooks().get(0), Worker.class, each));
    queues.forEach(each -> captured.keep(PROFILE.hooks().get(1), Worker.class, each));
    var readings =
        new Readings(
            Purpose.INTERNAL,
            PROFILE.lets(),
            captured,
            Counts.NONE,
            type -> {},
            () -> new Class<?>[0]);

    assertThat(readings.first(List.of(ProfileReader.expression(expression, PROFILE)), null))
        .isEqualTo(value);
    assertThat(resolve(expression)).isInstanceOf(ResolvedType.Types.class);
  }

  @Test
  void check_still_finds_a_mistyped_member() throws Exception {
    assertThat(resolve("workers[*].lod()")).isInstanceOf(ResolvedType.Missing.NoMember.class);
  }

  private static ResolvedType resolve(String expression) throws Exception {
    return new TypeResolver(PROFILE, ClassFiles.in(List.of(Path.of("target/test-classes"))))
        .resolve(ProfileReader.expression(expression, PROFILE));
  }
}
