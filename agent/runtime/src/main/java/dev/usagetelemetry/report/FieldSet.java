package dev.usagetelemetry.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Kind;
import dev.usagetelemetry.model.Field.Vocabulary;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * All fields that a product may send under its settings, each with its type. The set has a name
 * that changes with its fields, so that people can consent to today's fields and to no later ones.
 *
 * @param fields the type of each field in words, by key
 */
public record FieldSet(Map<String, String> fields) {

  private static final char TAB = '\t';
  private static final String COARSE = " (coarse)";
  private static final String OF_ONE_RUN = " (of one run)";
  private static final int BYTES_OF_THE_NAME = 8;

  /** Sorts a copy. */
  public FieldSet {
    fields = new TreeMap<>(fields);
  }

  /**
   * The set of a profile.
   *
   * @param components profiles that add fields when they run inside the product
   */
  public static FieldSet of(
      Profile profile, Collection<Profile> components, Precision precision, Ids ids) {
    var fields = new TreeMap<String, String>();
    profile.message().forEach((key, entry) -> add(key, entry, precision, ids, fields));
    for (var component : components) {
      component
          .additionsTo(profile)
          .forEach((key, entry) -> add(key, entry, precision, ids, fields));
    }
    for (var common : CommonField.ALL) {
      fields.put(common.key(), withPrecision(common.type(), precision));
    }
    fields.keySet().removeAll(CommonField.leftOut(precision));
    return new FieldSet(fields);
  }

  /** Sixteen hexadecimal digits: the start of the SHA-256 of all fields and types, if any. */
  public String name() {
    if (fields.isEmpty()) {
      return "";
    }
    try {
      var hash = MessageDigest.getInstance("SHA-256").digest(text("\n").getBytes(UTF_8));
      return HexFormat.of().formatHex(hash, 0, BYTES_OF_THE_NAME);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("Every Java platform has SHA-256", impossible);
    }
  }

  /** The keys that a yes to another set covers: fields of both sets that reveal no more here. */
  public Set<String> coveredBy(FieldSet consented) {
    var covered = new TreeSet<String>();
    fields.forEach(
        (key, type) -> {
          var before = consented.fields.get(key);
          if (before != null && (before.equals(type) || before.equals(moreTelling(type)))) {
            covered.add(key);
          }
        });
    return covered;
  }

  /**
   * The set that a jar had before every message got further fields, if it has this name. A jar has
   * a history only if {@code brand} was told the one before it.
   */
  public Optional<FieldSet> before(String name) {
    var earlier = new TreeMap<>(fields);
    earlier.keySet().removeAll(CommonField.ADDED);
    return Optional.of(new FieldSet(earlier)).filter(set -> set.name().equals(name));
  }

  /** A line of the history of sets: the name, then each field with its type. */
  public String line() {
    return name() + TAB + text(String.valueOf(TAB));
  }

  /** Finds a set by name in a history, which has one set per line. */
  public static Optional<FieldSet> find(String name, String history) {
    return history
        .lines()
        .filter(line -> line.startsWith(name + TAB))
        .findFirst()
        .map(FieldSet::of)
        // A user who can write a line could give any set any name.
        .filter(set -> set.name().equals(name));
  }

  /** Parses a {@link #line}. */
  public static FieldSet of(String line) {
    var fields = new TreeMap<String, String>();
    for (var field : line.substring(line.indexOf(TAB) + 1).split(String.valueOf(TAB), -1)) {
      var equals = field.indexOf('=');
      fields.put(field.substring(0, Math.max(equals, 0)), field.substring(equals + 1));
    }
    return new FieldSet(fields);
  }

  private String text(String separator) {
    return fields.entrySet().stream()
        .map(field -> field.getKey() + "=" + field.getValue())
        .collect(Collectors.joining(separator));
  }

  private static void add(
      String key, Profile.Entry entry, Precision precision, Ids ids, Map<String, String> to) {
    if (entry instanceof Profile.Section section) {
      section.fields().forEach((name, field) -> add(key + "." + name, field, precision, ids, to));
      return;
    }
    var kind = ((Field) entry).kind();
    var isId = kind instanceof Kind.Id || kind instanceof Kind.Members;
    if (!isId) {
      to.put(key, withPrecision(typeOf(kind), precision));
    } else if (ids != Ids.NONE) {
      to.put(key, ids == Ids.PROCESS ? typeOf(kind) + OF_ONE_RUN : typeOf(kind));
    }
  }

  private static String withPrecision(String type, Precision precision) {
    return precision != Precision.EXACT ? type + COARSE : type;
  }

  private static String moreTelling(String type) {
    return type.replace(COARSE, "").replace(OF_ONE_RUN, "");
  }

  /** The values of a kind, in words. */
  public static String typeOf(Kind kind) {
    if (kind instanceof Kind.Whole) {
      return "whole number";
    } else if (kind instanceof Kind.Count) {
      return "count";
    } else if (kind instanceof Kind.Flag) {
      return "true or false";
    } else if (kind instanceof Kind.Version) {
      return "version";
    } else if (kind instanceof Kind.Id) {
      return "pseudonym";
    } else if (kind instanceof Kind.Token token) {
      return "one of " + tokens(token.vocabulary());
    } else if (kind instanceof Kind.Tally tally) {
      return "count of each of " + tokens(tally.vocabulary());
    }
    return "pseudonym to one of " + tokens(((Kind.Members) kind).vocabulary());
  }

  private static String tokens(Vocabulary vocabulary) {
    return String.join(", ", vocabulary.all());
  }
}
