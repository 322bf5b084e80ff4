package dev.usagetelemetry.collector.deletion;

import java.nio.file.Path;

/**
 * A file that a deletion of stored data affects.
 *
 * @param messages the number of messages that are deleted or lose a field; 0 unless the kind is
 *     {@link Kind#DAY}
 */
public record AffectedFile(Path file, Kind kind, long messages) {
  public enum Kind {
    /** A readable Parquet or DuckDB file of a day, from which the selected data is deleted. */
    DAY,
    /** A stored copy of a schema, which is rewritten without the deleted fields. */
    SCHEMA,
    /** A damaged write-ahead log, in which only the data to delete is overwritten. */
    LOG,
    /** A damaged or leftover file whose whole content is to be deleted, so it needs no search. */
    DISCARDED,
    /**
     * A file in which the data to delete cannot be told from other data. It is left alone, because
     * somebody may still repair it.
     */
    UNREADABLE
  }
}
