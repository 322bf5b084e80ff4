package dev.usagetelemetry.maven;

import java.io.File;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;

/** Fetches jars by their coordinates: {@code GROUP:ARTIFACT[:EXTENSION[:CLASSIFIER]]:VERSION}. */
final class Repositories {

  private final RepositorySystem system;
  private final RepositorySystemSession session;
  private final List<RemoteRepository> remote;

  Repositories(
      RepositorySystem system, RepositorySystemSession session, List<RemoteRepository> remote) {
    this.system = system;
    this.session = session;
    this.remote = remote;
  }

  File jar(String coordinates) throws MojoExecutionException {
    try {
      var request = new ArtifactRequest(artifact(coordinates), remote, null);
      return system.resolveArtifact(session, request).getArtifact().getFile();
    } catch (ArtifactResolutionException missing) {
      throw new MojoExecutionException(missing.getMessage(), missing);
    }
  }

  /** The jar and those that it needs to run. */
  List<String> classPath(String coordinates) throws MojoExecutionException {
    var wanted = List.of(new Dependency(artifact(coordinates), "runtime"));
    var request = new DependencyRequest(new CollectRequest(wanted, List.of(), remote), null);
    try {
      return system.resolveDependencies(session, request).getArtifactResults().stream()
          .map(result -> result.getArtifact().getFile().getPath())
          .toList();
    } catch (DependencyResolutionException missing) {
      throw new MojoExecutionException(missing.getMessage(), missing);
    }
  }

  private static Artifact artifact(String coordinates) throws MojoExecutionException {
    try {
      return new DefaultArtifact(coordinates);
    } catch (IllegalArgumentException malformed) {
      throw new MojoExecutionException(malformed.getMessage(), malformed);
    }
  }
}
