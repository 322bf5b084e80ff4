package dev.usagetelemetry.cli.check;

import java.util.LinkedHashSet;
import java.util.Set;

/** What was noticed in one version while expressions were followed. */
final class PathNotes {

  /** The paths at which the types ended: the class files do not tell what comes after them. */
  final Set<String> lost = new LinkedHashSet<>();

  /** The steps that a profile cannot take. */
  final Set<String> refused = new LinkedHashSet<>();

  /** The methods that do more than their names say, and what they do. */
  final Set<String> acting = new LinkedHashSet<>();

  /** The members that the profile tests for and this version does not have. */
  final Set<String> missing = new LinkedHashSet<>();

  /** The comparisons that were made. */
  final ComparisonCheck compared = new ComparisonCheck();
}
