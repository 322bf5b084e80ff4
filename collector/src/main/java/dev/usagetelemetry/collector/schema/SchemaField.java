package dev.usagetelemetry.collector.schema;

import java.util.List;
import java.util.stream.Stream;

/**
 * One field of a product's messages.
 *
 * @param path its keys from the top of the message
 * @param about what it means, empty if the schema does not say
 * @param words its allowed values; empty if there is no list
 */
public record SchemaField(List<String> path, Kind kind, String about, List<String> words) {

  /** The type of its values. */
  public enum Kind {
    /** A whole number. */
    SIZE("BIGINT"),
    /** True or false. */
    FLAG("BOOLEAN"),
    /** A word out of a list, a version, a kind of processor. */
    WORD("VARCHAR"),
    /** A pseudonym. */
    ID("UUID"),
    /** {@code [d.]hh:mm:ss[.fffffff]}; kept in seconds. */
    TIME_SPAN("VARCHAR"),
    /** Names that are not in the schema, each with a word. */
    MAP("MAP(VARCHAR, VARCHAR)");

    private final String type;

    Kind(String type) {
      this.type = type;
    }

    /** DuckDB's type for it in a message. */
    public String type() {
      return type;
    }
  }

  /** Whether it is the pseudonym of the node that has sent the message. */
  public boolean isNode() {
    return kind == Kind.ID && path.equals(List.of("cluster", "nodeId"));
  }

  /** Whether it counts bytes, which the end of its key says. */
  public boolean isBytes() {
    return kind == Kind.SIZE
        && Stream.of("Bytes", "DiskSpace", "DataSize").anyMatch(column()::endsWith);
  }

  /** Its name in a table: {@code environment.coreCount}. */
  public String column() {
    return String.join(".", path);
  }
}
