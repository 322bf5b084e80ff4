package dev.usagetelemetry.collector.schema;

/**
 * How many nodes of an installation are in the state {@code Leader}, for a product whose other
 * nodes do not know how large their installation is.
 */
public enum Leaders {
  ONE,
  SEVERAL
}
