package dev.usagetelemetry.maven;

import java.io.File;
import java.util.LinkedHashSet;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactDescriptorException;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.resolution.DependencyResult;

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

  /**
   * Returns a module's jar, followed by its compile and runtime dependencies. Its {@code provided}
   * and {@code optional} dependencies are added where available, since Maven does not resolve them
   * transitively.
   */
  List<Artifact> classPath(String coordinates) throws MojoExecutionException {
    var module = new Dependency(artifact(coordinates), "runtime");
    try {
      var all = new LinkedHashSet<>(artifacts(resolve(List.of(module), List.of())));
      var request = new ArtifactDescriptorRequest(module.getArtifact(), remote, null);
      var pom = system.readArtifactDescriptor(session, request);
      for (var declared : pom.getDependencies()) {
        var scope = declared.getScope();
        if (scope.equals("provided") || (declared.isOptional() && !scope.equals("test"))) {
          all.addAll(available(declared, pom.getManagedDependencies()));
        }
      }
      return List.copyOf(all);
    } catch (DependencyResolutionException | ArtifactDescriptorException missing) {
      throw new MojoExecutionException(missing.getMessage(), missing);
    }
  }

  /**
   * Resolves a provided or optional dependency, and returns what could be found. A missing jar is
   * no error, because it may have left the repositories, and most profiles never read from it.
   */
  private List<Artifact> available(Dependency declared, List<Dependency> managed) {
    try {
      return artifacts(resolve(List.of(declared.setScope("runtime").setOptional(false)), managed));
    } catch (DependencyResolutionException missing) {
      return artifacts(missing.getResult());
    }
  }

  private DependencyResult resolve(List<Dependency> wanted, List<Dependency> managed)
      throws DependencyResolutionException {
    var request = new DependencyRequest(new CollectRequest(wanted, managed, remote), null);
    return system.resolveDependencies(session, request);
  }

  private static List<Artifact> artifacts(DependencyResult result) {
    return result.getArtifactResults().stream()
        .filter(ArtifactResult::isResolved)
        .map(ArtifactResult::getArtifact)
        .toList();
  }

  private static Artifact artifact(String coordinates) throws MojoExecutionException {
    try {
      return new DefaultArtifact(coordinates);
    } catch (IllegalArgumentException malformed) {
      throw new MojoExecutionException(malformed.getMessage(), malformed);
    }
  }
}
