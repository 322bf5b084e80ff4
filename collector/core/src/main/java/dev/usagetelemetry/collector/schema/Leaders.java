package dev.usagetelemetry.collector.schema;

/**
 * How many nodes of an installation are in the state {@code Leader}. It helps to count
 * installations of a product whose other nodes do not know the size of their installation.
 */
public enum Leaders {
  ONE,
  SEVERAL
}
