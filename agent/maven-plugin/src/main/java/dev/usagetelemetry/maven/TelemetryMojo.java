package dev.usagetelemetry.maven;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import javax.inject.Inject;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the plug-in's goals. It has their common parameters, and runs each goal's
 * command of the agent's jar.
 */
public abstract class TelemetryMojo extends AbstractMojo {

  /** The profile: a file, or the id of a built-in one. Required unless the goal is skipped. */
  @Parameter(property = "usage-telemetry.profile")
  private @Nullable String profile;

  /** Your own agent jar, which {@code brand} writes. */
  @Parameter(defaultValue = "${project.build.directory}/usage-telemetry/telemetry.jar")
  File jar;

  /** The agent jar of your last release: a file, or its coordinates. */
  @Parameter(property = "usage-telemetry.lastRelease")
  private @Nullable String lastRelease;

  /** Skips the goal. */
  @Parameter(property = "usage-telemetry.skip", defaultValue = "false")
  private boolean skip;

  @Parameter(defaultValue = "${project}", readonly = true)
  MavenProject project;

  @Parameter(defaultValue = "${plugin.version}", readonly = true)
  private String version;

  @Parameter(defaultValue = "${plugin.groupId}", readonly = true)
  private String group;

  @Parameter(defaultValue = "${repositorySystemSession}", readonly = true)
  private RepositorySystemSession session;

  @Inject private RepositorySystem system;

  abstract JarCommand command() throws MojoExecutionException;

  void finish() {}

  @Override
  public final void execute() throws MojoExecutionException, MojoFailureException {
    if (skip) {
      getLog().info("Skipped");
      return;
    }
    try {
      command().run(Path.of(project.getBuild().getDirectory()), getLog());
    } catch (IOException failed) {
      throw new MojoExecutionException("Cannot run the agent's jar: " + failed, failed);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      throw new MojoExecutionException("Interrupted", ended);
    }
    finish();
  }

  /**
   * Resolves the agent's jar of the plug-in's own version. The plug-in's class path may lack it,
   * since a plug-in that was installed with {@code install-file} has no dependencies.
   */
  final File agent() throws MojoExecutionException {
    return new Repositories(system, session, project.getRemotePluginRepositories())
        .jar(group + ":usage-telemetry-agent:" + version);
  }

  /**
   * Returns the module's classes and dependencies as a class path. Missing entries are dropped,
   * because a module that only assembles a distribution has no folder of classes.
   */
  final String ownClassPath() throws MojoExecutionException {
    var places = new LinkedHashSet<String>();
    try {
      places.addAll(project.getRuntimeClasspathElements());
      places.addAll(project.getCompileClasspathElements());
    } catch (DependencyResolutionRequiredException unresolved) {
      throw new MojoExecutionException(unresolved.getMessage(), unresolved);
    }
    // Maven's class paths leave out a dependency of type war, although it has the server's classes.
    for (var dependency : project.getArtifacts()) {
      if ("war".equals(dependency.getType()) && dependency.getFile() != null) {
        places.add(dependency.getFile().getPath());
      }
    }
    places.removeIf(place -> !new File(place).exists());
    return String.join(File.pathSeparator, places);
  }

  /**
   * Passes the module's class path to a command, which needs it to expand a profile's lists of
   * subtypes and methods.
   */
  final void addClassPath(JarCommand command) throws MojoExecutionException {
    var classPath = ownClassPath();
    command.option("--classpath", classPath.isEmpty() ? null : classPath);
  }

  final Repositories repositories() {
    return new Repositories(system, session, project.getRemoteProjectRepositories());
  }

  final String profile() throws MojoExecutionException {
    if (profile == null) {
      throw new MojoExecutionException(
          "The parameter profile is missing. In a module without a server, set skip to true");
    }
    return idOrFile(profile);
  }

  /**
   * Resolves a file name against the module's folder. A name that looks like a profile's id, and is
   * no file there, is returned unchanged.
   */
  final String idOrFile(String name) {
    var file = inModule(name);
    return name.matches("[a-z0-9-]+") && !file.isFile() ? name : file.getPath();
  }

  final @Nullable File lastRelease() throws MojoExecutionException {
    if (lastRelease == null) {
      return null;
    }
    var isCoordinates = lastRelease.matches("[^:/\\\\]+(:[^:/\\\\]*){2,4}");
    return isCoordinates ? repositories().jar(lastRelease) : inModule(lastRelease);
  }

  private File inModule(String name) {
    return project.getBasedir().toPath().resolve(name).toFile();
  }
}
