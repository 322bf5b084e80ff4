package dev.usagetelemetry.maven;

import java.io.File;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.eclipse.aether.artifact.Artifact;

/**
 * Checks your profiles against the project's classes and dependencies, and fails the build if a
 * hook or a field does not fit them.
 */
@Mojo(
    name = "check",
    defaultPhase = LifecyclePhase.PREPARE_PACKAGE,
    requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
    threadSafe = true)
public final class CheckMojo extends TelemetryMojo {

  /**
   * Earlier versions that {@code profile} must fit too, each with its {@code artifact} and what it
   * {@code lacks}.
   */
  @Parameter private List<OlderVersion> olderVersions = List.of();

  /**
   * Also fails for a place that exists in no checked version, and for an exit that may read another
   * variable than its argument.
   */
  @Parameter private boolean strict;

  @Override
  List<JarCommand> commands() throws MojoExecutionException {
    var check = ofThisBuild(profile());
    for (var older : olderVersions) {
      var name = older.artifact;
      if (name == null) {
        throw new MojoExecutionException("Each olderVersion needs an artifact");
      }
      var classPath = classPath(repositories().classPath(name));
      check.option("--release", name + "=" + String.join(File.pathSeparator, classPath));
      older.lacks.forEach(field -> check.option("--accept", field.strip() + "@" + name));
    }
    var checks = new ArrayList<>(List.of(check));
    for (var other : otherProfiles) {
      // A built-in profile is not the vendor's to mend, and names the places of many versions.
      if (new File(idOrFile(other)).isAbsolute()) {
        checks.add(ofThisBuild(idOrFile(other)));
      }
    }
    return checks;
  }

  private JarCommand ofThisBuild(String profile) throws MojoExecutionException {
    var check = new JarCommand(agent(), "check", profile);
    check.option("--release", "this build=" + ownClassPath());
    check.option("--strict", strict);
    return check;
  }

  /**
   * Returns an older version's class path, plus this build's {@code provided} dependencies, which a
   * published POM may not list (Gradle's never does). They are not added if the server itself is
   * provided, since its new classes would hide what the old version lacks.
   */
  private List<String> classPath(List<Artifact> older) {
    var places = new ArrayList<>(older.stream().map(each -> each.getFile().getPath()).toList());
    var provided = new LinkedHashMap<String, String>();
    for (var each : project.getArtifacts()) {
      if (List.of("provided", "system").contains(each.getScope())) {
        provided.put(each.getGroupId() + ":" + each.getArtifactId(), each.getFile().getPath());
      }
    }
    var names = older.stream().map(each -> each.getGroupId() + ":" + each.getArtifactId()).toList();
    if (!provided.containsKey(names.get(0))) {
      names.forEach(provided::remove);
      places.addAll(provided.values());
    }
    return places;
  }
}
