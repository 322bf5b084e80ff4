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
 * @param header the part of the profile that is needed while the server starts
 * @param packages the package URLs whose advisories apply to the product
 * @param hooks where objects are captured
 * @param lets named intermediate values, each a list of alternative expressions, and each after
 *     those that it uses
 * @param pseudonymKey reads the cluster's own random id; empty if it has none
 * @param dataDirectory reads the directories whose volumes are measured; empty if there is none
 * @param facts what {@code environment} has besides the facts of every message
 * @param leaders how many nodes lead an installation; empty if its nodes are peers
 * @param optOut the condition that holds if the product's own telemetry switch opts out; empty if
 *     it has none
 * @param sandbox when the product forbids agents; usually empty
 * @param slow the keys of the message whose reading may query a database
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

  /**
   * The kind of a profile's product, which decides who reports if several run in one JVM. Highest
   * first: a product is made with frameworks, runs in a container, and has components.
   */
  public enum Rank {
    PRODUCT,
    FRAMEWORK,
    CONTAINER,
    /**
     * A JVM that listens on a port and that no other profile recognizes. It reports only if a
     * setting turns that on.
     */
    UNKNOWN,
    COMPONENT
  }

  /**
   * Whether a cluster has one leader or several. A collector needs this to count installations
   * whose other nodes do not know their cluster's size.
   */
  public enum Leaders {
    ONE,
    SEVERAL
  }

  /**
   * Identifies versions of a product that deny agents their thread, files and connections. There
   * the agent does nothing at all, and the command line does not attach to the JVM.
   *
   * @param property a system property that only those versions set
   * @param reason why the agent stays off, for people
   */
  public record Sandbox(String property, String reason) {}

  /** The key of the message field that holds the time span which the message's counters cover. */
  public static final String COUNTED_FOR = "countedFor";

  public boolean hasCounters() {
    return hooks.stream().anyMatch(Hook::counts);
  }

  /**
   * What a profile declares under one top-level key of the message: a field, or a section of
   * fields.
   */
  public sealed interface Entry permits Section, Field {
    /** Returns the fields of a section or, for a field, just that field. */
    default Collection<Field> all() {
      return this instanceof Section section ? section.fields().values() : List.of((Field) this);
    }
  }

  public record Section(Map<String, Field> fields) implements Entry {}

  /**
   * Returns the purpose of a field; empty if the profile does not give one.
   *
   * @param field the field with its section, such as {@code cluster.nodeState}
   */
  public String purposeOf(String field) {
    var dot = field.indexOf('.');
    var ofItsSection = dot < 0 ? "" : purposes.getOrDefault(field.substring(0, dot), "");
    return purposes.getOrDefault(field, ofItsSection);
  }

  /**
   * Returns the fields and sections that this profile, of a component (a library), adds to the
   * message of the server that it runs in. Keys that the server's message already has are left out,
   * and so are {@code version} and {@code tag}, which go under {@code components}.
   */
  public Map<String, Entry> additionsTo(Profile server) {
    var additions = new LinkedHashMap<>(message);
    additions.keySet().removeAll(List.of("version", "tag"));
    additions.keySet().removeAll(server.message().keySet());
    return additions;
  }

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
   * Returns a copy of this profile that falls back to the given version if the server states none,
   * as with many application jars. Returns this profile if no version is given or its rank is not
   * {@code PRODUCT}, since frameworks and containers have their own version.
   *
   * @param version the setting {@code version}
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
