package dev.usagetelemetry.collector.schema;

import java.util.Locale;

/**
 * How many nodes of an installation are in the state {@code Leader}, for a product whose other
 * nodes do not know how large their installation is.
 */
public enum Leaders {
  ONE,
  SEVERAL;

  /** As a schema has it, in the {@code $comment} of {@code cluster.nodeState}. */
  String comment() {
    return "leaders=" + name().toLowerCase(Locale.ROOT);
  }
}
