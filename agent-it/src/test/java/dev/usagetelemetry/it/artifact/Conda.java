package dev.usagetelemetry.it.artifact;

import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Installs distributions from conda-forge, with their own scripts. Needs {@code micromamba}. */
public final class Conda {

  private static final Duration TO_DOWNLOAD = Duration.ofMinutes(10);

  private Conda() {}

  /** The prefix of an environment with one package and what that needs. */
  public static Path environment(String name, String version) throws IOException {
    var wanted = name + "=" + version;
    return MavenCache.folder(
            "conda-" + name + "-" + version,
            wanted,
            folder ->
                new JavaCommand(folder)
                    .program(Path.of("micromamba"), "create", "--quiet", "--yes", wanted)
                    .argument("--prefix", folder.resolve("prefix").toString())
                    .argument("--channel", "conda-forge", "--override-channels")
                    .downloading()
                    .waitingUpTo(TO_DOWNLOAD)
                    .succeed())
        .resolve("prefix");
  }
}
