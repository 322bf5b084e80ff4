package dev.usagetelemetry.maven;

import java.util.List;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the parameter {@code olderVersions}: an earlier version of the server that the
 * profile must fit too.
 */
public final class OlderVersion {

  /** The Maven coordinates of this version of the server. */
  @Parameter @Nullable String artifact;

  /** The fields and sections of the profile that this version is known to lack. */
  @Parameter List<String> lacks = List.of();
}
