package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import java.util.LinkedHashSet;
import java.util.Set;

/** What was noticed in one version while expressions were followed. */
public final class PathNotes {

  /** The paths at which the types ended: the class files do not tell what comes after them. */
  public final Set<String> lost = new LinkedHashSet<>();

  /** The steps that a profile cannot take. */
  public final Set<String> refused = new LinkedHashSet<>();

  /** The methods that do more than their names say, and what they do. */
  public final Set<String> acting = new LinkedHashSet<>();

  /** The members that the profile tests for and this version does not have. */
  public final Set<Missing> missing = new LinkedHashSet<>();

  /** The comparisons that were made. */
  public final ComparisonCheck compared = new ComparisonCheck();
}
