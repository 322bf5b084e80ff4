package dev.usagetelemetry.maven;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import javax.inject.Inject;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.DefaultRepositorySystemSession;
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

  /**
   * More products that the jar reports, and components that add to them: files, or ids of built-in
   * profiles.
   */
  @Parameter List<String> otherProfiles = List.of();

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

  @Parameter(defaultValue = "${mojoExecution}", readonly = true)
  private MojoExecution execution;

  @Inject private RepositorySystem system;

  abstract List<JarCommand> commands() throws MojoExecutionException;

  void finish() {}

  @Override
  public final void execute() throws MojoExecutionException, MojoFailureException {
    if (skip) {
      getLog().info("Skipped");
      return;
    }
    try {
      for (var command : commands()) {
        command.run(Path.of(project.getBuild().getDirectory()), getLog());
      }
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

  /**
   * Returns the repositories of earlier releases. Maven would otherwise answer with a module of
   * this very build, if its POM still has the released version.
   */
  final Repositories repositories() {
    var withoutBuild =
        new DefaultRepositorySystemSession(session).setWorkspaceReader(null).setCache(null);
    return new Repositories(system, withoutBuild, project.getRemoteProjectRepositories());
  }

  /**
   * Reserves a result of the build, such as a file, so that no execution replaces that of another.
   *
   * @param content what the result is made from. Executions that agree on it may share the result.
   * @param parameter the parameter with which each execution gets a result of its own
   */
  final void claim(String result, Object content, String parameter) throws MojoExecutionException {
    var own = Map.entry(project.getArtifactId() + " (" + execution.getExecutionId() + ")", content);
    var key = group + ":" + result;
    if (!session.getData().set(key, null, own)
        && session.getData().get(key) instanceof Map.Entry<?, ?> earlier
        && !earlier.getKey().equals(own.getKey())
        && !earlier.getValue().equals(content)) {
      throw new MojoExecutionException(
          "The executions %s and %s both write %s. Give each its own <%s>"
              .formatted(earlier.getKey(), own.getKey(), result, parameter));
    }
  }

  static Path normalized(File file) {
    return file.toPath().toAbsolutePath().normalize();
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
    var file = isCoordinates ? repositories().jar(lastRelease) : inModule(lastRelease);
    if (normalized(file).equals(normalized(jar))) {
      throw new MojoExecutionException("lastRelease is the jar that this build writes: " + jar);
    }
    return file;
  }

  private File inModule(String name) {
    return project.getBasedir().toPath().resolve(name).toFile();
  }
}
