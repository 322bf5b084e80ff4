package dev.usagetelemetry.it;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.OptInTrial;
import dev.usagetelemetry.it.host.Tomcat;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opt-in consent in a server; {@code SpringBootIT} tests the same in an application. */
@Tag("full")
class OptInIT {

  @TempDir Path directory;

  @Test
  void sends_only_with_an_opt_in_and_without_an_opt_out() throws Exception {
    var tomcat = new Tomcat(Run.newest("tomcat"), directory);
    OptInTrial.assertConsentIsObeyed("TOMCAT", directory, () -> tomcat.bootstrap("start"));
  }
}
