package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A real jar whose classes get hooks in all their methods, with the JVM's verifier as the judge.
 * {@code -Dit.seed=NUMBER} draws other classes.
 *
 * @param libraries the folder with the jars that it needs
 */
public record HookedJar(Path jar, Path libraries) {

  /** Fetches {@code group:artifact:version}. */
  public static HookedJar of(String coordinates) throws IOException {
    var parts = coordinates.split(":", -1);
    var name = parts[1] + "-" + parts[2];
    var folder = Artifacts.folder("whole-" + name, coordinates);
    return new HookedJar(folder.resolve(name + ".jar"), folder);
  }

  /** Asserts that a JDK accepts each class of a sample, and that nearly all have really changed. */
  public void assertVerifies(int classes, Path jdk, Path directory) throws IOException {
    var program = Built.source("foreign/HookEverything.java").toString();
    new JavaCommand(directory).program(jdk.resolve("bin/javac"), "-d", ".", program).succeed();
    var verdicts =
        new JavaCommand(directory)
            .on(jdk)
            .option("-Xmx1g")
            .main("." + File.pathSeparator + Built.agent(), "HookEverything")
            .argument(System.getProperty("it.seed", "1"), String.valueOf(classes))
            .argument(jar.toString(), libraries.toString())
            .waitingUpTo(Duration.ofMinutes(8))
            .succeed()
            .out()
            .lines()
            .toList();

    assertThat(verdicts).filteredOn(line -> line.contains(" REJECTED ")).isEmpty();
    // A class file from before Java 5 takes no captures, so only the counters show the share.
    var counted = verdicts.stream().filter(line -> line.contains(" COUNT ")).toList();
    assertThat(counted).hasSizeGreaterThan(50);
    assertThat(counted)
        .filteredOn(line -> line.endsWith(" verified"))
        .hasSizeGreaterThan(counted.size() * 9 / 10);
  }
}
