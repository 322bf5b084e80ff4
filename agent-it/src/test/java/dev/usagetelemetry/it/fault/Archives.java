package dev.usagetelemetry.it.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Class archives, made by a host without the agent. */
final class Archives {

  /** Allows a JVM with an agent to create an archive, and silences its output about that. */
  static final String[] LET = {
    "-Xlog:disable", "-XX:+UnlockDiagnosticVMOptions", "-XX:+AllowArchivingWithJavaAgent"
  };

  private Archives() {}

  /** The JVM options to use an archive, which is created in the folder if necessary. */
  static String[] of(Path jdk, Path folder) throws IOException {
    var archive = folder.resolve("x.jsa");
    if (!Files.exists(archive)) {
      var made =
          new Running(
                  Host.TOMCAT,
                  folder,
                  (command, unused) ->
                      command.on(jdk).option("-XX:ArchiveClassesAtExit=" + archive))
              .end("/stop");
      if (made.status() != 0) {
        throw new IOException(made.err());
      }
    }
    return new String[] {"-Xlog:disable", "-XX:SharedArchiveFile=" + archive};
  }
}
