package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.Signature;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ranks a product's classes by how likely a running server has exactly one object of the class, and
 * by how much that object says about the product.
 */
final class ProductClasses {

  /** Matches the annotations of classes that a dependency injection container constructs. */
  private static final String BEAN =
      ".*\\.(Component|Service|Repository|\\w*Controller|\\w*Configuration|Singleton|ApplicationScoped)";

  private static final String OPTIONAL = ".*\\.(Conditional\\w*|Profile|Requires|Lazy)";

  private static final Pattern BINDS_SETTINGS =
      Pattern.compile(".*\\.(ConfigurationProperties|ConfigProperty|annotation\\.Value)");

  private static final Pattern HOLDS_STATE =
      Pattern.compile(".*(Server|Repository|Store|Registry|Manager|Engine|Broker)(Impl)?");

  private static final Pattern OF_ONE_REQUEST =
      Pattern.compile(
          ".*\\.(dto|entity|client)\\..*|.*(Builder|Exception|Request|Response|Result(Set)?|Handler"
              + "|Session|Connection|\\$\\d+)");

  private static final Pattern LISTENER =
      Pattern.compile(".*(ServerSocket(Channel)?|ServerBootstrap|\\.Https?Server)");

  /** The distance that is added for a bean which only some configurations have. */
  private static final int OPTIONAL_STEPS = 3;

  /** The distance of a class that nothing seems to lead to. */
  private static final int FAR = 6;

  /** The number of steps through libraries within which a server's listening socket is found. */
  private static final int MAX_LIBRARY_DEPTH = 3;

  private final ClassFiles classes;
  private final Map<String, Set<String>> mentions = new LinkedHashMap<>();
  private final Map<String, Integer> userCounts = new HashMap<>();

  /** The number of steps from the main class to each class. A container's beans are one step. */
  private final Map<String, Integer> distances = new HashMap<>();

  /** The elements of collections, and the nested settings that are read through their owner. */
  private final Set<String> dependentTypes = new HashSet<>();

  ProductClasses(String main, List<String> own, ClassFiles classes) {
    this.classes = classes;
    mentions.put(main, classes.mentionedBy(main));
    for (var name : own) {
      var mentioned = classes.mentionedBy(name);
      mentions.put(name, mentioned.stream().map(String::intern).collect(Collectors.toSet()));
      mentioned.stream()
          .filter(used -> !name.startsWith(used + "$"))
          .forEach(used -> userCounts.merge(used, 1, Integer::sum));
    }
    reach(main, 0);
    own.stream()
        .filter(name -> isAnnotated(name, BEAN) || isConfigMapping(name))
        .forEach(bean -> reach(bean, 1));
    own.forEach(name -> noteDependentTypes(classes.find(name).orElseThrow()));
  }

  private void noteDependentTypes(ClassShape owner) {
    var members = new DeclaredMembers(classes);
    var isSettings = ValueSources.isNamedLikeSettings(owner.name()) && !owner.isAnnotated(BEAN);
    for (var signature : owner.fields().values()) {
      var type = Signature.ofField(signature, Map.of());
      members.element(type).ifPresent(element -> dependentTypes.add(element.name()));
      if (isSettings && distanceOf(owner.name()) < distanceOf(type.name())) {
        dependentTypes.add(type.name());
      }
    }
  }

  private void reach(String name, int steps) {
    if (mentions.containsKey(name) && steps < distanceOf(name)) {
      var distance =
          isAnnotated(name, OPTIONAL) || isCreatedOnDemand(name) ? steps + OPTIONAL_STEPS : steps;
      if (distance < distanceOf(name)) {
        distances.put(name, distance);
        mentionedBy(name).forEach(next -> reach(next, distance + 1));
      }
    }
  }

  /** Returns whether a class that the main class leads to serves with one of these frameworks. */
  boolean runOn(Frameworks frameworks) {
    return distances.keySet().stream().flatMap(this::mentionedBy).anyMatch(frameworks::servesWith);
  }

  /** Returns whether the product seems to open a TCP port, by itself or through a library. */
  boolean openPort(Frameworks frameworks) {
    var seen = new HashSet<>(distances.keySet());
    var level = List.copyOf(seen);
    for (var depth = 0; depth <= MAX_LIBRARY_DEPTH; depth++) {
      // A framework's client classes mention its server's, so the search does not enter it.
      level =
          level.stream()
              .filter(it -> mentions.containsKey(it) || !frameworks.has(it))
              .flatMap(it -> classes.mentionedBy(it).stream())
              .filter(seen::add)
              .toList();
    }
    return seen.stream().anyMatch(LISTENER.asMatchPredicate().or(frameworks::servesWith));
  }

  boolean useUdp() {
    return distances.keySet().stream()
        .flatMap(this::mentionedBy)
        .anyMatch(it -> it.contains(".Datagram"));
  }

  /** Returns the classes whose objects may be worth capturing, the most promising one first. */
  Stream<String> ranked() {
    return mentions.keySet().stream()
        .filter(name -> holdsSettings(name) || holdsState(name))
        .filter(name -> classes.isConcrete(name) && !mayHaveManyObjects(name))
        .filter(name -> !mayHoldBuffer(name))
        .sorted(Comparator.comparingDouble(this::score).reversed());
  }

  boolean holdsSettings(String name) {
    return ValueSources.isNamedLikeSettings(name) || bindsSettings(name);
  }

  private boolean bindsSettings(String name) {
    return isConfigMapping(name) || mentionedBy(name).anyMatch(BINDS_SETTINGS.asMatchPredicate());
  }

  /** Returns whether Quarkus has generated this class from a top-level interface with settings. */
  private boolean isConfigMapping(String name) {
    var mapped = name.replaceFirst("(\\$\\$CM|-?\\d+)Impl$", "");
    return !mapped.equals(name) && classes.has(mapped) && isAnnotated(mapped, ".*\\.ConfigMapping");
  }

  private boolean isCreatedOnDemand(String bean) {
    return isAnnotated(bean, ".*\\.ApplicationScoped")
        && mentionedBy(bean).noneMatch(it -> it.matches(".*\\.(Startup(Event)?|Scheduled)"));
  }

  private boolean holdsState(String name) {
    return distanceOf(name) <= 1
        || isAnnotated(name, BEAN)
        || (distanceOf(name) < FAR && HOLDS_STATE.matcher(name).matches());
  }

  /** A held object keeps its direct buffers, even if the JVM runs out of memory for those. */
  private boolean mayHoldBuffer(String name) {
    return Stream.concat(Stream.of(name), classes.fieldTypes(name).filter(mentions::containsKey))
        .flatMap(classes::fieldTypes)
        .anyMatch(type -> classes.isA(type, "java.nio.Buffer"));
  }

  /** Such a class is not captured, because its latest object would not describe the server. */
  private boolean mayHaveManyObjects(String name) {
    return dependentTypes.contains(name)
        || OF_ONE_REQUEST.matcher(name).matches()
        || classes.isA(name, "java.lang.Enum")
        || isAnnotated(name, ".*\\.((Request|Session)Scoped?|Entity|EachProperty)");
  }

  /** Settings are worth a few steps of distance, and twice as many using classes one step. */
  private double score(String name) {
    var popularity = Math.log(userCounts.getOrDefault(name, 1)) / Math.log(2);
    return (holdsSettings(name) ? 3 : 0)
        + (bindsSettings(name) ? 2 : 0)
        + popularity
        - distanceOf(name);
  }

  private int distanceOf(String name) {
    return distances.getOrDefault(name, FAR);
  }

  private Stream<String> mentionedBy(String name) {
    return mentions.getOrDefault(name, Set.of()).stream();
  }

  private boolean isAnnotated(String name, String annotations) {
    return classes.find(name).orElseThrow().isAnnotated(annotations);
  }
}
