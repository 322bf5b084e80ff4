package dev.usagetelemetry.it;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.HookedJar;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The quick part of {@code EveryCompilersClassesIT}, with two small jars. */
class ForeignClassesIT {

  /** Kotlin reuses the slots of parameters, and JUnit 3 has subroutines and no stack frames. */
  @ParameterizedTest
  @ValueSource(strings = {"org.jetbrains.kotlin:kotlin-stdlib:2.2.0", "junit:junit:3.8.1"})
  void the_jvm_accepts_each_class_with_hooks_in_all_its_methods(
      String artifact, @TempDir Path directory) throws Exception {
    HookedJar.of(artifact).assertVerifies(1000, Built.jdk(), directory);
  }
}
