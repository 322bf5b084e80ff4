package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.ProGuard;
import dev.usagetelemetry.it.assertion.HookedJar;
import dev.usagetelemetry.it.process.Jdk;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JVM accepts each class of real jars with hooks at the entry and exits of all its methods. */
class EveryCompilersClassesIT {

  private static final int CLASSES = 400;

  @TempDir Path directory;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "javac, org.apache.tomcat.embed:tomcat-embed-core:9.0.98",
    "ecj, org.eclipse.jdt:ecj:3.26.0",
    "Kotlin and ProGuard, org.jetbrains.kotlin:kotlin-compiler-embeddable:2.2.0",
    "Kotlin's coroutines, org.jetbrains.kotlinx:kotlinx-coroutines-core-jvm:1.8.0",
    "Scala, org.scala-lang:scala-library:2.13.16",
    "Groovy, org.codenarc:CodeNarc:3.7.0-groovy-4.0",
    "Clojure, org.clojure:clojure:1.12.3"
  })
  void whichever_compiler_has_written_it(String compiler, String artifact) throws Exception {
    assertVerifies(HookedJar.of(artifact));
  }

  /** Java 5's class files have no stack frames, so the verifier follows the jumps instead. */
  @ParameterizedTest
  @ValueSource(strings = {"-dontoptimize", "-optimizationpasses 1", "-target 1.5"})
  void after_proguard(String option) throws Exception {
    var plain = HookedJar.of("org.hsqldb:hsqldb:2.3.6");
    var rules = "-injars '%s'\n-keep class org.hsqldb.lib.** { *; }\n%s";
    var shipped = ProGuard.run(directory, rules.formatted(plain.jar(), option));
    assertVerifies(new HookedJar(shipped, plain.libraries()));
  }

  private void assertVerifies(HookedJar jar) throws Exception {
    jar.assertVerifies(CLASSES, Built.jdk(), directory);
    jar.assertVerifies(CLASSES, Jdk.required(8), directory);
  }
}
