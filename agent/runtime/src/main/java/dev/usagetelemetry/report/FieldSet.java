package dev.usagetelemetry.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.report.SentType.Reduction;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * All fields that a product may send under its settings, each with its type. The set has a name
 * that changes with its fields, so that people can consent to today's fields and to no later ones.
 *
 * @param fields the type of each field, by key
 */
public record FieldSet(Map<String, SentType> fields) {

  private static final String TAB = "\t";
  private static final int BYTES_OF_THE_NAME = 8;

  public FieldSet {
    fields = new TreeMap<>(fields);
  }

  /**
   * Returns the fields that a profile may send under these settings.
   *
   * @param components profiles that add fields when they run inside the product
   */
  public static FieldSet of(
      Profile profile, Collection<Profile> components, Precision precision, Ids ids) {
    var fields = new TreeMap<String, SentType>();
    profile.message().forEach((key, entry) -> add(key, entry, fields));
    for (var component : components) {
      component.additionsTo(profile).forEach((key, entry) -> add(key, entry, fields));
    }
    for (var common : CommonField.of(profile, components)) {
      fields.put(common.key(), new SentType(common.type(), Reduction.NONE));
    }
    return new FieldSet(fields).under(precision, ids);
  }

  /**
   * Returns what remains of these fields under the settings for precision and ids: some are left
   * out, and the others are marked as rounded or short-lived where that applies.
   */
  FieldSet under(Precision precision, Ids ids) {
    var reduced = new TreeMap<String, SentType>();
    var rounding = precision == Precision.EXACT ? Reduction.NONE : Reduction.COARSE;
    var lifetime = ids == Ids.PROCESS ? Reduction.OF_ONE_RUN : Reduction.NONE;
    fields.forEach(
        (key, sent) -> {
          var isId = isId(sent);
          if (!isId || ids != Ids.NONE) {
            reduced.put(key, new SentType(sent.type(), isId ? lifetime : rounding));
          }
        });
    reduced.keySet().removeAll(CommonField.leftOut(precision));
    return new FieldSet(reduced);
  }

  public boolean hasIds() {
    return fields.values().stream().anyMatch(FieldSet::isId);
  }

  private static boolean isId(SentType sent) {
    return sent.type() == FieldType.Plain.PSEUDONYM
        || (sent.type() instanceof FieldType.Listed listed
            && listed.listing() == FieldType.Listing.MEMBERS);
  }

  /**
   * Returns the set's name: the first sixteen hexadecimal digits of the SHA-256 of its {@link
   * FieldSetFormat}. An empty set has an empty name.
   */
  public String name() {
    if (fields.isEmpty()) {
      return "";
    }
    try {
      var stored = FieldSetFormat.write(fields, "\n");
      var hash = MessageDigest.getInstance("SHA-256").digest(stored.getBytes(UTF_8));
      return HexFormat.of().formatHex(hash, 0, BYTES_OF_THE_NAME);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("Every Java platform has SHA-256", impossible);
    }
  }

  /**
   * Returns what an opt-in to another set covers of this set: the fields that reveal no more than
   * they did there, limited to the tokens that were listed there.
   */
  public Coverage coveredBy(FieldSet consented) {
    var covered = new TreeSet<String>();
    var tokens = new TreeMap<String, Set<String>>();
    fields.forEach(
        (key, type) -> {
          var before = consented.fields.get(key);
          if (before != null && type.revealsNoMoreThan(before)) {
            covered.add(key);
            if (before.type() instanceof FieldType.Listed listed) {
              tokens.put(key, new TreeSet<>(listed.tokens()));
            }
          }
        });
    return new Coverage(covered, tokens);
  }

  /**
   * Like {@link #coveredBy}, but a field that is sent as an object with tokens (listed words) as
   * keys is not covered at all once it has gained a token. A collector that expects whole lists
   * would take a withheld token for unused.
   */
  public Coverage coveredInWholeListsBy(FieldSet consented) {
    var coverage = coveredBy(consented);
    var whole = new TreeSet<>(coverage.fields());
    fields.forEach(
        (key, sent) -> {
          if (sent.type() instanceof FieldType.Listed listed
              && listed.listing().hasTokensAsKeys()
              && !listed.tokens().stream().allMatch(token -> coverage.covers(key, token))) {
            whole.remove(key);
          }
        });
    return new Coverage(whole, coverage.tokens());
  }

  /**
   * Returns this set without the built-in fields that later releases added, such as the Java
   * version, if that smaller set's hash is {@code name}; otherwise empty. This finds an earlier set
   * even in a jar that has no history of its sets.
   */
  public Optional<FieldSet> before(String name) {
    var earlier = new TreeMap<>(fields);
    earlier.keySet().removeAll(CommonField.ADDED);
    return Optional.of(new FieldSet(earlier)).filter(set -> set.name().equals(name));
  }

  /**
   * Formats this set as a line of a jar's history of field sets: the name, then each field with its
   * type.
   */
  public String line() {
    return name() + TAB + FieldSetFormat.write(fields, TAB);
  }

  /** Finds a set by name in a history, which has one set per line. */
  public static Optional<FieldSet> find(String name, String history) {
    return history
        .lines()
        .filter(line -> line.startsWith(name + TAB))
        .findFirst()
        .map(FieldSet::of)
        // Verify the hash, since a user who can write a line of the history could give any set any
        // name.
        .filter(set -> set.name().equals(name));
  }

  /** Parses a set from a line of a jar's history, as {@link #line} writes it. */
  public static FieldSet of(String line) {
    return new FieldSet(FieldSetFormat.read(line.substring(line.indexOf(TAB) + 1), TAB));
  }

  private static void add(String key, Profile.Entry entry, Map<String, SentType> to) {
    if (entry instanceof Profile.Section section) {
      section.fields().forEach((name, field) -> add(key + "." + name, field, to));
    } else {
      to.put(key, new SentType(FieldType.of((Field) entry), Reduction.NONE));
    }
  }
}
