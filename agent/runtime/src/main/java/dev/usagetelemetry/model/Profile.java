package dev.usagetelemetry.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Describes one server product. It is also the allow-list: the agent cannot send data of the server
 * that is not in {@link #message}.
 *
 * @param header what a start needs of it
 * @param packages the URLs of the packages whose advisories are the product's
 * @param hooks where objects are captured
 * @param lets named intermediate values, each a list of alternative expressions, and each after
 *     those that it uses
 * @param pseudonymKey the cluster's own random id, empty if it has none
 * @param dataDirectory the directory or directories whose volumes are measured, empty if there is
 *     none
 * @param facts what {@code environment} has besides the facts of every message
 * @param leaders how many nodes lead an installation; empty if its nodes are peers
 * @param optOut holds if the product's own switch says no; empty if it has none
 * @param sandbox when the product forbids agents; mostly empty
 * @param slow the keys of the message whose reading may ask a database
 * @param purposes why fields are collected, by the key of the field or of its section
 * @param message the values to read, in the order of the profile
 */
public record Profile(
    ProfileHeader header,
    List<String> packages,
    List<Hook> hooks,
    Map<String, List<Expr>> lets,
    List<Expr> pseudonymKey,
    List<Expr> dataDirectory,
    List<Fact> facts,
    Optional<Leaders> leaders,
    List<Expr> optOut,
    Optional<Sandbox> sandbox,
    Set<String> slow,
    Map<String, String> purposes,
    Map<String, Entry> message) {

  /** Highest first: a product is made with frameworks, runs in a container, has components. */
  public enum Rank {
    PRODUCT,
    FRAMEWORK,
    CONTAINER,
    /** A JVM that listens, and that no other profile knows. It reports only if a setting asks. */
    UNKNOWN,
    COMPONENT
  }

  /** Tells a receiver how to count installations whose workers do not know their cluster's size. */
  public enum Leaders {
    ONE,
    SEVERAL
  }

  /**
   * Versions of a product that deny agents their thread, files and connections. There the agent
   * does nothing at all, and the command line does not load it to ask.
   *
   * @param property a system property that only those versions set
   * @param reason why the agent stays off, for people
   */
  public record Sandbox(String property, String reason) {}

  /** The key of the time that the counts of a message cover. */
  public static final String COUNTED_FOR = "countedFor";

  /** Whether its messages have {@link #COUNTED_FOR}. */
  public boolean hasCounters() {
    return hooks.stream().anyMatch(Hook::counts);
  }

  /** An entry under one key of the message. */
  public sealed interface Entry permits Section, Field {
    /** The fields of a section, or the one field. */
    default Collection<Field> all() {
      return this instanceof Section section ? section.fields().values() : List.of((Field) this);
    }
  }

  public record Section(Map<String, Field> fields) implements Entry {}

  /**
   * The purpose of a field; empty if the profile does not give one.
   *
   * @param field the field with its section, such as {@code cluster.nodeState}
   */
  public String purposeOf(String field) {
    var dot = field.indexOf('.');
    var ofItsSection = dot < 0 ? "" : purposes.getOrDefault(field.substring(0, dot), "");
    return purposes.getOrDefault(field, ofItsSection);
  }

  /**
   * The entries that a component adds to the message of the server that it runs in. If both have a
   * section, the server's wins. The component's version and build are not among them, since they go
   * under {@code components}.
   */
  public Map<String, Entry> additionsTo(Profile server) {
    var additions = new LinkedHashMap<>(message);
    additions.keySet().removeAll(List.of("version", "tag"));
    additions.keySet().removeAll(server.message().keySet());
    return additions;
  }

  /** Whether any field of its message, in a section or not, is of some sort. */
  public boolean hasField(Predicate<Field> sort) {
    return message.values().stream().flatMap(entry -> entry.all().stream()).anyMatch(sort);
  }

  public String id() {
    return header.id();
  }

  public String product() {
    return header.product();
  }

  public Rank rank() {
    return header.rank();
  }

  /** The same readings for another product. */
  public Profile with(ProfileHeader other) {
    return with(other, message);
  }

  private Profile with(ProfileHeader otherHeader, Map<String, Entry> otherMessage) {
    return new Profile(
        otherHeader,
        packages,
        hooks,
        lets,
        pseudonymKey,
        dataDirectory,
        facts,
        leaders,
        optOut,
        sandbox,
        slow,
        purposes,
        otherMessage);
  }

  /**
   * The same profile with a version for a server that does not state its own, as of many jars.
   * Frameworks and containers have one.
   *
   * @param version from the settings
   */
  public Profile withVersion(Optional<String> version) {
    if (version.isEmpty() || rank() != Rank.PRODUCT) {
      return this;
    }
    var expressions = new ArrayList<Expr>();
    var about = "Version of the server";
    if (message.get("version") instanceof Field stated
        && stated.source() instanceof Field.Alternatives ways) {
      expressions.addAll(ways.expressions());
      about = stated.about();
    }
    expressions.add(new Expr.Literal(version.get()));
    var complete = new LinkedHashMap<String, Entry>();
    complete.put(
        "version",
        new Field(
            new FieldKind.Version(List.of()),
            new Field.Alternatives(List.copyOf(expressions)),
            about));
    message.forEach(complete::putIfAbsent);
    return with(header, complete);
  }
}
