package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.benchmark.ProcessorTimeLimit;
import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.cost.KernelAccount;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.AgentJar;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that the limit on a start's processor time can fail, in spite of the machine's noise. */
@Tag("processor-time")
class WastefulAgentIT {

  @TempDir Path directory;

  @Test
  void an_agent_that_wastes_a_third_of_tomcats_start_exceeds_the_limit() throws Exception {
    var tomcat = new Tomcat(Run.newest("tomcat"), directory);
    var empty = "-javaagent:" + Footprint.emptyAgent();
    var usual = (cpuMillis(tomcat, empty) + cpuMillis(tomcat, empty)) / 2;
    var wasteful =
        "-javaagent:%s=%s"
            .formatted(
                AgentJar.of("com.example.program.WastefulAgent", directory), Math.round(usual / 3));

    var ratios = new ArrayList<Double>();
    for (var pair = 0; pair < ProcessorTimeLimit.PAIRS; pair++) {
      var isWastefulFirst = pair % 2 == 0;
      var first = cpuMillis(tomcat, isWastefulFirst ? wasteful : empty);
      var second = cpuMillis(tomcat, isWastefulFirst ? empty : wasteful);
      ratios.add(isWastefulFirst ? first / second : second / first);
    }

    assertThatThrownBy(() -> ProcessorTimeLimit.assertKept(ratios))
        .hasMessageContaining("the lower end of");
  }

  /** Measures a start as {@link FootprintIT} does: until two seconds after Tomcat is up. */
  private static double cpuMillis(Tomcat tomcat, String agentOption) throws IOException {
    var command = tomcat.bootstrap("start").withJvmDefaults().option(agentOption);
    try (var process = tomcat.start(command)) {
      Wait.pause(Duration.ofSeconds(2));
      return KernelAccount.of(process).cpuMillis();
    }
  }
}
