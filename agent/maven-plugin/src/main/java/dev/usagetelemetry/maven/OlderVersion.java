package dev.usagetelemetry.maven;

import java.util.List;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** An earlier version of the server that the profile has to fit, too. */
public final class OlderVersion {

  /** Its coordinates. */
  @Parameter @Nullable String artifact;

  /** The fields and sections that it is known to lack. */
  @Parameter List<String> lacks = List.of();
}
