package dev.usagetelemetry.maven;

import java.io.File;
import java.util.List;
import java.util.Map;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProjectHelper;
import org.jspecify.annotations.Nullable;

/**
 * Writes your own agent jar, with the profile and your settings baked in, and attaches it to the
 * project.
 */
@Mojo(
    name = "brand",
    defaultPhase = LifecyclePhase.PREPARE_PACKAGE,
    requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
    threadSafe = true)
public final class BrandMojo extends TelemetryMojo {

  /** The settings to bake in, such as {@code company}, {@code endpoint} or {@code consent}. */
  @Parameter private Map<String, @Nullable String> settings = Map.of();

  /** A JSON file that says who is responsible for the data, what it is for, and so on. */
  @Parameter private @Nullable File facts;

  /** The first day without support for this release, such as {@code 2028-06-30}. */
  @Parameter private @Nullable String supportEnds;

  /**
   * The version that the servers of this release report. The schema names it for the collector, and
   * your own profile sends it unless it reads a version itself.
   */
  @Parameter(defaultValue = "${project.version}")
  private String release;

  /** The classifier under which the jar is installed and deployed. */
  @Parameter(defaultValue = "telemetry")
  private String classifier;

  @Inject private MavenProjectHelper artifacts;

  @Override
  List<JarCommand> commands() throws MojoExecutionException {
    var brand = new JarCommand(agent(), "brand", jar);
    brand.option("--profile", profile());
    otherProfiles.forEach(other -> brand.option("--profile", idOrFile(other)));
    addClassPath(brand);
    for (var setting : settings.entrySet()) {
      // Maven passes null for an empty element, and for one that refers to an undefined property.
      if (setting.getValue() == null) {
        throw new MojoExecutionException("The setting " + setting.getKey() + " has no value");
      }
      brand.option("--set", setting.getKey() + "=" + setting.getValue());
    }
    brand.option("--facts", facts);
    brand.option("--support-ends", supportEnds);
    brand.option("--release", release);
    brand.option("--since", lastRelease());
    claim(normalized(jar).toString(), brand.arguments(), "jar");
    claim("the classifier " + classifier + " of " + project.getId(), normalized(jar), "classifier");
    return List.of(brand);
  }

  @Override
  void finish() {
    artifacts.attachArtifact(project, "jar", classifier, jar);
  }
}
