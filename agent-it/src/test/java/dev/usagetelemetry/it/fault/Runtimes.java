package dev.usagetelemetry.it.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Hosts on runtimes that jlink has made from only some modules of a JDK. */
final class Runtimes {

  private static final String BARE = "java.base,java.instrument";

  private Runtimes() {}

  /** A program in the smallest runtime. */
  static Trial program(Path jdk, String on) {
    return Trial.of("a program in a runtime of java.base and java.instrument" + on)
        .onProgram()
        .change((command, folder) -> command.on(createRuntime(jdk, BARE, folder)));
  }

  /**
   * A server with an operator's profile: the agent reports it, or says in one line what is missing.
   */
  static Trial server(Path jdk, String on, String modules) {
    return Trial.of("a server in a runtime of java.base and java.instrument" + on)
        .on(Host.SMALL)
        .with("profiles", folder -> BeansProfile.writeTo(folder, ""))
        .change((command, folder) -> command.on(createRuntime(jdk, modules, folder)))
        .expect(
            ExpectedOutput.sendsOrStaysOff(
                "it needs the module java\\..*|.*java\\.(management|logging).*"));
  }

  private static Path createRuntime(Path jdk, String modules, Path folder) throws IOException {
    var image = folder.resolve("runtime");
    if (!Files.exists(image)) {
      Machine.run(
          folder,
          jdk.resolve("bin/jlink").toString(),
          "--add-modules",
          modules,
          "--output",
          image.toString());
    }
    return image;
  }
}
