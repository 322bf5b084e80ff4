package dev.usagetelemetry.maven;

import java.io.File;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Writes the documents and the JSON Schema of each product in the jar that {@code brand} has
 * written, and compares its fields with those of the last release.
 */
@Mojo(
    name = "documents",
    defaultPhase = LifecyclePhase.PREPARE_PACKAGE,
    requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
    threadSafe = true)
public final class DocumentsMojo extends TelemetryMojo {

  /** The folder into which the documents and the schema are written. */
  @Parameter(defaultValue = "${project.build.directory}/usage-telemetry")
  private File outputDirectory;

  /**
   * Fails the build if a field was {@code added}, {@code changed} or {@code removed} since {@code
   * lastRelease}. Name any of them, with commas. In place of {@code changed}, you can name {@code
   * grown} or {@code shrunk}, for a list of tokens, and {@code retyped}.
   */
  @Parameter(property = "usage-telemetry.failOn")
  private List<String> failOn = List.of();

  @Override
  List<JarCommand> commands() throws MojoExecutionException {
    var last = lastRelease();
    if (!jar.isFile()) {
      throw new MojoExecutionException("Run the goal brand first: there is no " + jar);
    } else if (last == null && !failOn.isEmpty()) {
      throw new MojoExecutionException("failOn needs lastRelease");
    }
    claim(
        normalized(outputDirectory).toString(),
        List.of(normalized(jar), profile()),
        "outputDirectory");
    var dictionary = new JarCommand(jar, "dictionary", profile());
    addClassPath(dictionary);
    dictionary.option("--to", outputDirectory);
    dictionary.option("--diff", last);
    failOn.forEach(change -> dictionary.option("--fail-on", change.strip()));
    return List.of(dictionary);
  }
}
