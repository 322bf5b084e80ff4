package dev.usagetelemetry.it.artifact;

import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Runs the real ProGuard, on the JDK under test, which must have its jmods. */
public final class ProGuard {

  private ProGuard() {}

  /**
   * Returns the jar that ProGuard makes.
   *
   * @param rules its configuration, with {@code -injars} and any further libraries
   */
  public static Path run(Path directory, String rules) throws IOException {
    var folder = Files.createTempDirectory(directory, "proguard");
    var jdk = Built.jdk();
    var all =
        """
        %s
        -outjars shipped.jar
        -libraryjars '%s'(!**.jar;!module-info.class)
        -dontwarn
        -dontnote
        """
            .formatted(rules, jdk.resolve("jmods/java.base.jmod"));
    Files.writeString(folder.resolve("rules.pro"), all);
    var tool = Artifacts.classPath("proguard", "com.guardsquare:proguard-base:7.7.0");
    new JavaCommand(folder)
        .on(jdk)
        .option("-Xmx1g")
        .main(tool, "proguard.ProGuard", "@rules.pro")
        .waitingUpTo(Duration.ofMinutes(8))
        .succeed();
    return folder.resolve("shipped.jar");
  }
}
