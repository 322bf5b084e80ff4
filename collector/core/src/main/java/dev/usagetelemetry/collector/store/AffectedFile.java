package dev.usagetelemetry.collector.store;

import java.nio.file.Path;

/**
 * A file that a deletion affects.
 *
 * @param messages the number of messages in the file that are deleted or lose a field
 */
public record AffectedFile(Path file, Kind kind, long messages) {
  public enum Kind {
    /** A day's file, which is rewritten without the deleted data, or removed if nothing is left. */
    DAY,
    /** A stored copy of a schema, which is rewritten without the deleted fields. */
    SCHEMA,
    /** A damaged write-ahead log, in which only the selected data is overwritten. */
    LOG,
    /**
     * A file that a deletion covers entirely, so its content is discarded without being searched.
     */
    DISCARDED,
    /**
     * A file that cannot be searched and may hold other data than the selection. It is left alone,
     * because somebody may still repair it.
     */
    UNREADABLE
  }
}
