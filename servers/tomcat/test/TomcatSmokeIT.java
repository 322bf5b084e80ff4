package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.assertion.AgentPromises;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Tomcat;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests a typical Apache Tomcat. {@code server.TomcatIT} tests the rest. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "catalina.sh")
class TomcatSmokeIT {

  @TempDir Path directory;

  @Test
  void reports_connectors_and_deployed_applications() throws Exception {
    var tomcat =
        new Tomcat(Run.newest("tomcat"), directory)
            .withoutHttp2()
            .deploy("PLANTED-one", WebArchive.distributable());
    try (var receiver = new Receiver();
        var process = tomcat.start(QuickSettings.reportingTo(receiver))) {
      var message = receiver.awaitMatch(ExpectedMessage.of(tomcat, "alone"));
      assertThat(message.at("/version").asString()).startsWith(tomcat.version());
      assertThat(process.console()).contains("usage data about Apache Tomcat to improve");

      tomcat.deploy("PLANTED-two", WebArchive.running());
      receiver.awaitNext("{webApplications: {runningCount: 2}}");
      tomcat.undeploy("PLANTED-two");
      receiver.awaitNext("{webApplications: {count: 1}}");

      AgentPromises.assertPromisesKept(tomcat, process, receiver);
      AgentPromises.assertEndsCleanly(process);
    }
  }
}
