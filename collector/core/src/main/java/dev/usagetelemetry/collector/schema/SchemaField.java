package dev.usagetelemetry.collector.schema;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One field of a product's messages.
 *
 * @param path its keys, which are unique in its product. A type that a later release has replaced
 *     has an ending, as in {@code timeout_seconds}
 * @param about what it means, empty if the schema does not say
 * @param words its allowed values; empty if there is no list
 * @param meaning of a number, or of the numbers in a map
 * @param isListed whether it is a token of a tally or a name in a list. If the tally or the list is
 *     there, a missing one means "none", not "unknown"
 * @param sentAs its keys from the top of the message
 */
public record SchemaField(
    List<String> path,
    Kind kind,
    String about,
    List<String> words,
    Meaning meaning,
    Unit unit,
    boolean isListed,
    List<String> sentAs) {
  /** The key and the column that list the fields of a stored message whose value was dropped. */
  public static final String UNKNOWN = "_unknown";

  /** Stands in {@link #UNKNOWN} if a dropped field had a version, which may be a library's. */
  public static final String UNKNOWN_VERSION = "#version";

  /** The key of the versions of the other products inside a server. */
  public static final String COMPONENTS = "components";

  /** The key of the time span that a message's uses and peaks cover. */
  public static final String COUNTED_FOR = "countedFor";

  /** The version of a listed name that a node does not have. */
  public static final String NONE = "none";

  /** What a number tells. */
  public enum Meaning {
    /** A setting, an epoch, or no number at all: a sum means nothing. */
    VALUE,
    /** How many there are now. */
    COUNT,
    /** How often something happened since the previous message. */
    USES,
    /** The highest count since the previous message. */
    PEAK
  }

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
    MAP("MAP(VARCHAR, VARCHAR)"),
    /** Versions, each with a count. */
    VERSION_TALLY("MAP(VARCHAR, BIGINT)");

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

  /** Whether it is the count of one token of a tally. */
  public boolean isToken() {
    return isListed && kind == Kind.SIZE;
  }

  /** The tokens among some fields, by the key of their tally, in the same order. */
  public static Map<String, List<SchemaField>> tallies(List<SchemaField> fields) {
    return fields.stream()
        .filter(SchemaField::isToken)
        .collect(groupingBy(token -> token.path().get(0), LinkedHashMap::new, toList()));
  }

  /** Whether the end of its key says that it counts bytes. */
  public boolean isNamedAsBytes() {
    return kind == Kind.SIZE && isNamedAsBytes(column());
  }

  static boolean isNamedAsBytes(String column) {
    return Stream.of("Bytes", "DiskSpace", "DataSize").anyMatch(column::endsWith);
  }

  /** Its name in a table: {@code environment.coreCount}. */
  public String column() {
    return String.join(".", path);
  }

  /** Its name in {@link #UNKNOWN}, where a tally or a list stands for its tokens. */
  public String sentKey() {
    return isListed ? sentAs.get(0) : String.join(".", sentAs);
  }

  /** Any of these in {@link #UNKNOWN} explains why a message lacks this field. */
  public List<String> lossMarks() {
    return Stream.concat(Stream.of(sentKey(), sentAs.get(0)), digests().stream())
        .distinct()
        .toList();
  }

  /** Those of its marks which say that no schema had this field, or its section, at that time. */
  public List<String> digests() {
    return Stream.of(sentKey(), sentAs.get(0)).distinct().map(SchemaField::digest).toList();
  }

  /**
   * Stands in {@link #UNKNOWN} for a field that no schema has. Its name is the sender's text, and
   * must not be stored. Sixteen bits tell nothing of the name, but a later schema finds its fields.
   */
  public static String digest(String name) {
    return "#" + HexFormat.of().toHexDigits((short) name.hashCode());
  }

  /**
   * Whether keys lead to a token. Those of a section begin in lower case, and tokens in upper case.
   */
  public static boolean isListed(List<String> path) {
    return path.size() == 2 && path.get(1).matches("[A-Z].*");
  }

  SchemaField at(List<String> otherPath, List<String> allWords) {
    return new SchemaField(otherPath, kind, about, allWords, meaning, unit, isListed, sentAs);
  }
}
