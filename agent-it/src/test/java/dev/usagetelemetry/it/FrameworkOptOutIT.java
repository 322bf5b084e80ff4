package dev.usagetelemetry.it;

import dev.usagetelemetry.it.shop.OptOutTrials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The quick part of {@code EveryFrameworkOptOutIT}, which {@code mvn verify -Pservers} runs. */
@Tag("full")
@Tag("any-jdk")
class FrameworkOptOutIT {

  @TestFactory
  Stream<DynamicTest> a_no_in_the_configuration_of_a_framework_counts(@TempDir Path directory)
      throws IOException {
    return new OptOutTrials(directory).quick();
  }
}
