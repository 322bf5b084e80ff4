package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.shop.OptOutTrials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Each framework in each shape. With {@code -Pall-versions}, it tries each source of each. */
class EveryFrameworkOptOutIT {

  @TestFactory
  Stream<DynamicTest> a_no_in_the_configuration_of_a_framework_counts(@TempDir Path directory)
      throws IOException {
    var noesOfEach = Boolean.getBoolean("it.all-versions") ? Integer.MAX_VALUE : 2;
    return new OptOutTrials(directory).all(noesOfEach);
  }
}
