package dev.usagetelemetry.collector.store;

import java.nio.file.Path;

/**
 * A file that a deletion concerns.
 *
 * @param messages that it loses, or that lose a field
 */
public record Finding(Path file, Kind kind, long messages) {
  /** What the file is, and so what happens to it. */
  public enum Kind {
    /** It is written anew, or removed if nothing is left. */
    DAY,
    /** A kept schema, which is written anew. */
    SCHEMA,
    /** A damaged log, in which only what is selected is overwritten. */
    LOG,
    /** It cannot be searched, and all of it is selected. */
    DISCARDED,
    /** It cannot be searched, but has more than the selection and may be mended. It stays. */
    UNREADABLE
  }
}
