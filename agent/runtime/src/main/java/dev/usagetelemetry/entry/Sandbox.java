package dev.usagetelemetry.entry;

/**
 * A host that forbids agents their thread, files and connections, and logs a warning for each
 * attempt. There the agent does nothing at all, and the command line does not load it to ask.
 *
 * <p>The compiler copies these constants to their users, so no JVM loads this class.
 */
public final class Sandbox {

  /** The launcher of Elasticsearch 8.18 and later sets it. Its value changes nothing. */
  public static final String PROPERTY = "es.entitlements.enabled";

  /** Why the agent stays off. */
  public static final String REASON =
      "the entitlements of Elasticsearch 8.18 and later deny agents a thread";

  private Sandbox() {}
}
