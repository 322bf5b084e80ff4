package dev.usagetelemetry.cli.brand;

import dev.usagetelemetry.cli.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

record JarSigner(Path keystore, String alias, String passwordVariable) {

  /**
   * Signs a jar in place.
   *
   * @throws Command.Failed with the output of {@code jarsigner}, if that fails
   */
  void sign(Path jar) throws IOException, InterruptedException {
    var signer = Path.of(System.getProperty("java.home"), "bin", "jarsigner");
    var process =
        new ProcessBuilder(
                signer.toString(),
                "-keystore",
                keystore.toString(),
                "-storepass:env",
                passwordVariable,
                jar.toString(),
                alias)
            .redirectErrorStream(true)
            .start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new Command.Failed("jarsigner failed: " + output.strip());
    }
  }
}
