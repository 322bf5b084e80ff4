package dev.usagetelemetry.collector.deletion;

import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.DeletedFields;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.MergedMessages;
import dev.usagetelemetry.collector.store.Precision;
import dev.usagetelemetry.collector.store.StoredJson;
import dev.usagetelemetry.collector.store.StoredMessage;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** What a {@link Deletion} removes: whole messages, or fields of a product. */
public sealed interface Selection {
  /** Returns the id of the selected product, or an empty string for all products. */
  String product();

  /**
   * Returns strings for searching damaged files as plain text: each affected message contains at
   * least one of them. The list is empty if messages are selected only by product or day.
   */
  List<String> searchStrings();

  boolean concerns(String product);

  boolean concerns(LocalDate day);

  /**
   * Returns whether the message, or one of its fields, is to be deleted. The message's day is not
   * checked.
   */
  boolean matches(StoredMessage message);

  /**
   * Selects the messages that meet all conditions. An empty set is no condition.
   *
   * @param product the product's id, or an empty string for all products
   */
  record Messages(String product, Set<LocalDate> days, Set<String> versions, Set<UUID> receipts)
      implements Selection {
    @Override
    public List<String> searchStrings() {
      return values().values().stream().flatMap(List::stream).toList();
    }

    @Override
    public boolean concerns(String id) {
      return product.isEmpty() || product.equals(id);
    }

    @Override
    public boolean concerns(LocalDate day) {
      return days.isEmpty() || days.contains(day);
    }

    @Override
    public boolean matches(StoredMessage message) {
      return concerns(message.product())
          && values().entrySet().stream()
              .allMatch(field -> has(message.body(), field.getKey(), field.getValue()));
    }

    /**
     * Returns whether the top-level {@code field} of a JSON body has one of the values. A substring
     * search comes first, so that most bodies need no parsing.
     */
    private static boolean has(String body, String field, List<String> values) {
      return values.stream().anyMatch(body::contains)
          && values.contains(StoredJson.parse(body).path(field).stringValue(""));
    }

    /**
     * Returns the selected versions and receipts, by the name of the message's field. Each version
     * is also listed with a leading "v" and "V", because the page shows {@code v4.4.0} as {@code
     * 4.4.0}.
     */
    Map<String, List<String>> values() {
      var values = new TreeMap<String, List<String>>();
      values.put(
          "version",
          versions.stream()
              .map(ReleasedVersions::plain)
              .flatMap(each -> Stream.of(each, "v" + each, "V" + each))
              .toList());
      values.put("receipt", receipts.stream().map(UUID::toString).toList());
      values.values().removeIf(List::isEmpty);
      return values;
    }
  }

  /** Selects fields of a product for permanent deletion, from all past and future days. */
  record Fields(String product, DeletedFields fields) implements Selection {
    /**
     * The fields that cannot be deleted, because they distinguish messages or give meaning to their
     * counts.
     */
    private static final List<String> NEEDED =
        List.of(
            "day",
            "node",
            "version",
            "uptime",
            "cluster.nodeId",
            SchemaField.COUNTED_FOR,
            SchemaField.UNKNOWN,
            Precision.COARSE,
            MergedMessages.FINGERPRINTS);

    /**
     * Rejects a deletion of a field that every message needs, or of a single entry of a map such as
     * {@code components}.
     */
    public Fields {
      for (var needed : NEEDED) {
        if (fields.cover(needed)) {
          throw new IllegalArgumentException(
              needed
                  + " cannot be deleted from a message: delete the messages, by --day or --version");
        }
      }
      for (var name : fields.names()) {
        if (name.matches("(components|gossip)\\..*|.*\\.\\d.*")) {
          throw new IllegalArgumentException(
              name + " is an entry of a field: delete " + name.substring(0, name.indexOf('.')));
        }
      }
    }

    @Override
    public List<String> searchStrings() {
      return fields.names().stream()
          .map(name -> name.substring(name.lastIndexOf('.') + 1) + '"')
          .toList();
    }

    @Override
    public boolean concerns(String id) {
      return product.equals(id);
    }

    @Override
    public boolean concerns(LocalDate day) {
      return true;
    }

    @Override
    public boolean matches(StoredMessage message) {
      return concerns(message.product())
          && fields.removeFromMessage(StoredJson.parse(message.body()));
    }
  }
}
