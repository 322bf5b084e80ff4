package dev.usagetelemetry.expression;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multimap;
import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws a server with random values and a question about it. Each question is written twice: as an
 * expression, and as the plain Java that its author has in mind.
 */
final class Questions {

  /**
   * A question about a server.
   *
   * @param field the field's keys in a profile, without its {@code about}
   * @param condition the expression, if it is a flag
   * @param inJava the right value; null if there is none, as for a setting that is no number
   */
  record Question(
      Server server, String field, @Nullable String condition, @Nullable Object inJava) {
    @Override
    public String toString() {
      return field + " is " + inJava + " in Java";
    }
  }

  enum Feature {
    TLS,
    TELEMETRY {},
    CACHE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  record Topic(String name) {
    @Override
    public String toString() {
      return name;
    }
  }

  record Toggles<F>(Collection<F> on) {
    boolean has(F feature) {
      return on.contains(feature);
    }
  }

  /** Is generic in its values, so its declaration says nothing about the ids. */
  record Counters<V>(Map<Object, V> byId) {
    boolean has(Object id) {
      return byId.containsKey(id);
    }

    V valueOf(Object id, V otherwise) {
      return byId.getOrDefault(id, otherwise);
    }
  }

  /** Has its own overloads for a name, which look under another key. */
  static final class Prefixed extends HashMap<String, Integer> {
    public Integer get(String name) {
      return getOrDefault((Object) ("app." + name), 0);
    }

    public Integer getOrDefault(String name, Integer otherwise) {
      return getOrDefault((Object) ("app." + name), otherwise);
    }

    public boolean containsKey(String name) {
      return containsKey((Object) ("app." + name));
    }
  }

  /** The parts of one server declare a member of the same name with different types. */
  sealed interface Options {}

  record Texts(Collection<String> disabled, Toggles<String> toggles) implements Options {}

  record Constants(Collection<Feature> disabled, Toggles<Feature> toggles) implements Options {}

  record Part(Options options) {}

  record Node(List<Integer> ports, List<String> tags) {}

  static final class Holder<T> {
    Collection<T> items = List.of();
    Map<T, Integer> byItem = Map.of();
    Map<String, T> byName = Map.of();
    Toggles<T> toggles = new Toggles<>(items);
    @Nullable Object one;
    List<Object> wrapped = List.of();
    @Nullable Object[] slots = {};

    Optional<Map<T, Integer>> optionalMap() {
      return Optional.of(byItem);
    }

    List<Map<T, Integer>> maps() {
      return List.of(byItem);
    }

    Stream<@Nullable Object> streamOfSlots() {
      return Arrays.stream(slots);
    }
  }

  static class Limits {
    public int of(String name) {
      return 10;
    }

    public int of(long id) {
      return 20;
    }
  }

  static final class TunedLimits extends Limits {
    public int of(Object anything) {
      return -1;
    }
  }

  static final class Server {
    final Holder<Feature> features = new Holder<>();
    final Holder<String> names = new Holder<>();
    final Holder<Integer> ints = new Holder<>();
    final Holder<Long> longs = new Holder<>();
    final Holder<Short> shorts = new Holder<>();
    final Holder<Double> doubles = new Holder<>();
    final Holder<Character> chars = new Holder<>();
    final Holder<Path> paths = new Holder<>();
    final Holder<Charset> charsets = new Holder<>();
    final Holder<Class<?>> classes = new Holder<>();
    final Holder<Topic> keys = new Holder<>();
    final Holder<Object> mixed = new Holder<>();
    final Counters<Long> longCounters = new Counters<>(new HashMap<>());
    final Counters<Feature> lastFeatures = new Counters<>(new HashMap<>());
    final Prefixed prefixed = new Prefixed();
    final Multimap<Feature, Long> ports = ArrayListMultimap.create();
    final Table<Feature, Long, Integer> table = TreeBasedTable.create();
    final TunedLimits limits = new TunedLimits();
    Holder<?> undeclared = mixed;
    @Nullable Object a;
    @Nullable Object b;
  }

  /** A value of the server, and the literal that stands for it in a profile. */
  private record Written<T>(T value, String literal) {}

  private final Random random;
  private final Server server = new Server();

  Questions(long seed) {
    random = new Random(seed);
  }

  Question draw() {
    return this.<Supplier<Question>>any(
            this::aboutAHolder,
            this::aboutAHolder,
            this::aboutAHolder,
            this::aboutAHolder,
            this::aboutParts,
            this::aboutOwnMethods,
            this::aboutGuava,
            this::aboutNumbers,
            this::aboutTimes,
            this::aboutSettings,
            this::aboutNodes)
        .get();
  }

  private Question aboutAHolder() {
    return switch (random.nextInt(12)) {
      case 0 -> about("features", server.features, texts(Feature::name, Feature.values()));
      case 1 -> about("names", server.names, texts(name -> name, "SSL", "SASL_SSL", "5"));
      case 2 -> about("ints", server.ints, numbers(2, 44, 8443));
      case 3 -> about("longs", server.longs, numbers(2L, 44L, 8443L));
      case 4 -> about("shorts", server.shorts, numbers((short) 2, (short) 44, (short) 8443));
      case 5 -> about("doubles", server.doubles, numbers(2.0, 44.0, 8443.0));
      case 6 -> about("chars", server.chars, texts(String::valueOf, 'r', 'w', 'x'));
      case 7 -> about("paths", server.paths, texts(Path::toString, Path.of("data"), Path.of("a")));
      case 8 -> about("charsets", server.charsets, texts(Charset::name, UTF_8, UTF_16, US_ASCII));
      case 9 ->
          about(
              "classes",
              server.classes,
              Questions.<Class<?>>texts(Class::getName, Topic.class, Node.class));
      case 10 ->
          about("keys", server.keys, texts(Topic::name, new Topic("mail"), new Topic("mailer")));
      default ->
          about(
              "mixed",
              server.mixed,
              List.of(
                  new Written<>("a", "'a'"),
                  new Written<>("b", "'b'"),
                  new Written<>(Feature.TLS, "'TLS'"),
                  new Written<>(7L, "7")));
    };
  }

  private <T> Question about(String name, Holder<T> holder, List<Written<T>> all) {
    var held = new ArrayList<T>();
    all.stream().filter(each -> random.nextBoolean()).forEach(each -> held.add(each.value()));
    Collections.shuffle(held, random);
    var sought = all.get(random.nextInt(all.size()));
    var literal = sought.literal();
    var value = sought.value();
    var isHeld = held.contains(value);
    // Neither the declaration nor the object shows the class that an undeclared Toggles expects.
    var isDeclared = random.nextInt(4) > 0;
    var at = isDeclared ? "server." + name : "server.undeclared";
    server.undeclared = holder;

    var positions = new HashMap<T, Integer>();
    var byName = new HashMap<String, T>();
    var slots = new ArrayList<@Nullable Object>();
    var wrapped = new ArrayList<Object>();
    var wrapper = random.nextInt(4);
    for (var each : held) {
      positions.put(each, positions.size() + 1);
      byName.put("name" + byName.size(), each);
      if (random.nextBoolean()) {
        slots.add(null);
        wrapped.add(wrap(wrapper, null));
      }
      slots.add(each);
      wrapped.add(wrap(wrapper, each));
    }
    var one = held.isEmpty() ? null : held.get(0);
    holder.items = collection(held);
    holder.byItem = map(positions);
    holder.byName = new HashMap<>(byName);
    holder.toggles = new Toggles<>(held);
    holder.one = random.nextBoolean() ? one : wrap(wrapper, one);
    holder.wrapped = wrapped;
    holder.slots = slots.toArray();
    var index = random.nextInt(3);
    var slot = index < slots.size() ? slots.get(index) : null;

    return switch (random.nextInt(22)) {
      case 0 -> flag(at + ".items.contains(" + literal + ")", isHeld);
      case 1 -> flag("not " + at + ".items.contains(" + literal + ")", !isHeld);
      case 2 -> flag(at + ".byItem.containsKey(" + literal + ")", isHeld);
      case 3 -> flag(at + ".byItem.keySet().contains(" + literal + ")", isHeld);
      case 4 -> flag(at + ".byName.containsValue(" + literal + ")", isHeld);
      case 5 -> flag(at + ".byItem[" + literal + "] exists", isHeld);
      case 6 -> flag(at + ".optionalMap().containsKey(" + literal + ")", isHeld);
      case 7 -> flag("any(" + at + ".maps(), it[" + literal + "] exists)", isHeld);
      case 8 ->
          number(at + ".byItem.getOrDefault(" + literal + ", 0)", positions.getOrDefault(value, 0));
      case 9 -> orZero(at + ".byItem.get(" + literal + ")", positions.getOrDefault(value, 0));
      case 10 -> flag(literal + " in " + at + ".items", isHeld);
      case 11 -> flag(literal + " in " + at + ".wrapped", isHeld);
      case 12 -> flag(at + ".items contains " + literal, isHeld);
      case 13 -> flag(at + ".slots contains " + literal, isHeld);
      case 14 -> flag(at + ".one exists", one != null);
      case 15 -> flag(at + ".one = " + literal, one == null ? null : one.equals(value));
      case 16 ->
          flag("first(" + at + ".wrapped) = " + literal, one == null ? null : one.equals(value));
      case 17 -> flag(at + ".slots[" + index + "] exists", slot != null);
      case 18 ->
          flag(
              at + ".streamOfSlots()[" + index + "] = " + literal,
              slot == null ? null : slot.equals(value));
      case 19 -> number("count(" + at + ".wrapped[*])", held.size());
      case 20 -> number("count(" + at + ".streamOfSlots())", slots.size());
      default ->
          name.equals("mixed")
              ? number("count(" + at + ".items)", held.size())
              : flag("server." + name + ".toggles.has(" + literal + ")", isHeld);
    };
  }

  private Question aboutParts() {
    var parts = new ArrayList<Part>();
    var disabling = 0;
    for (var i = random.nextInt(4); i >= 0; i--) {
      var feature = any(Feature.values());
      var names = collection(List.of(feature.name()));
      var features = collection(List.of(feature));
      disabling += feature == Feature.TELEMETRY ? 1 : 0;
      parts.add(
          new Part(
              random.nextBoolean()
                  ? new Texts(names, new Toggles<>(names))
                  : new Constants(features, new Toggles<>(features))));
    }
    server.a = parts;
    var lookup =
        this.<String>any("disabled.contains", "disabled().contains", "toggles.has")
            + "('TELEMETRY')";
    return switch (random.nextInt(3)) {
      case 0 -> flag("any(server.a, it.options." + lookup + ")", disabling > 0);
      case 1 -> flag("true in server.a[*].options." + lookup, disabling > 0);
      default -> number("count(server.a[where it.options." + lookup + "])", disabling);
    };
  }

  private Question aboutOwnMethods() {
    var id = random.nextInt(2);
    var name = this.<String>any("TLS", "CACHE");
    server.longCounters.byId().put(random.nextInt(2), 1L);
    server.lastFeatures.byId().put(this.<String>any("TLS", "CACHE"), Feature.TLS);
    server.prefixed.put(this.<String>any("", "app.") + "threads", 8);
    return switch (random.nextInt(5)) {
      case 0 -> flag("server.longCounters.has(" + id + ")", server.longCounters.has(id));
      case 1 -> flag("server.lastFeatures.has('" + name + "')", server.lastFeatures.has(name));
      case 2 -> number("server.prefixed.get('threads')", server.prefixed.get("threads"));
      case 3 ->
          number(
              "server.prefixed.getOrDefault('threads', 1)",
              server.prefixed.getOrDefault("threads", 1));
      default ->
          flag("server.prefixed.containsKey('threads')", server.prefixed.containsKey("threads"));
    };
  }

  private Question aboutGuava() {
    server.ports.put(any(Feature.values()), (long) random.nextInt(2));
    server.table.put(any(Feature.values()), (long) random.nextInt(2), 7);
    var feature = any(Feature.values());
    long port = random.nextInt(2);
    var key = "('" + feature.name() + "'";
    var both = key + ", " + port + ")";
    return switch (random.nextInt(6)) {
      case 0 -> flag("server.ports.containsKey" + key + ")", server.ports.containsKey(feature));
      case 1 ->
          flag("server.ports.containsEntry" + both, server.ports.containsEntry(feature, port));
      case 2 -> number("count(server.ports.get" + key + "))", server.ports.get(feature).size());
      case 3 ->
          flag("server.table.containsColumn(" + port + ")", server.table.containsColumn(port));
      case 4 -> flag("server.table.contains" + both, server.table.contains(feature, port));
      default ->
          flag("server.table.get" + both + " exists", server.table.get(feature, port) != null);
    };
  }

  private Question aboutNumbers() {
    var n = random.nextInt(4);
    var fraction = this.<Double>any(0.0, 0.0, 0.5, Double.NaN) + random.nextInt(4);
    server.a =
        Double.isNaN(fraction)
            ? fraction
            : this.<Object>any(
                fraction, (float) fraction, BigDecimal.valueOf(fraction).setScale(2));
    server.b = Set.of(n + 1);
    return switch (random.nextInt(8)) {
      case 0 -> flag("server.a = " + n, fraction == n);
      case 1 -> flag("server.a > " + n, fraction > n);
      case 2 -> flag("server.a < " + n, fraction < n);
      case 3 -> flag("server.a = '" + n + ".50'", fraction == n + 0.5);
      case 4 -> flag("server.b.contains(" + n + " + 1)", true);
      case 5 -> number("server.limits.of('mail')", server.limits.of("mail"));
      case 6 -> number("server.limits.of(" + n + ")", server.limits.of(n));
      default ->
          orZero("number(server.a, 0, 9)", fraction % 1 == 0 ? (Integer) (int) fraction : null);
    };
  }

  private Question aboutTimes() {
    var one = Duration.ofMillis(100L * random.nextInt(25));
    var other = Duration.ofMillis(100L * random.nextInt(25));
    var began = Instant.ofEpochMilli(1_700_000_000_900L);
    server.a = one;
    server.b = other;
    server.mixed.items = List.of(one, other);
    server.mixed.slots = new Object[] {began, began.plus(one)};
    var seconds = random.nextInt(3);
    return switch (random.nextInt(9)) {
      case 0 -> flag("server.a = " + seconds, one.equals(Duration.ofSeconds(seconds)));
      case 1 -> flag("server.a > " + seconds, one.compareTo(Duration.ofSeconds(seconds)) > 0);
      case 2 -> flag("server.a < server.b", one.compareTo(other) < 0);
      case 3 -> time("server.a", one);
      case 4 -> time("server.a + server.b", one.plus(other));
      case 5 -> time("sum(server.mixed.items)", one.plus(other));
      case 6 -> time("max(server.a, server.b)", Collections.max(List.of(one, other)));
      case 7 -> time("number(server.a, 0, 10)", one);
      default -> time("server.mixed.slots[1] - server.mixed.slots[0]", one);
    };
  }

  private Question aboutSettings() {
    var defaults = new Properties();
    var properties = new Properties(defaults);
    server.a = properties;
    var workers = this.<String>any("8", "08", "16", "2000", "0x10");
    var statistics = this.<String>any("true", "TRUE", "false", "False", "disabled");
    this.<Properties>any(defaults, properties).setProperty("workers", workers);
    this.<Properties>any(defaults, properties).setProperty("statistics", statistics);
    int count = workers.startsWith("0x") ? Integer.decode(workers) : Integer.parseInt(workers);
    var isOn = Boolean.parseBoolean(statistics);
    return switch (random.nextInt(6)) {
      case 0 -> orZero("number(server.a['workers'], 1, 1000)", count);
      case 1 -> flag("server.a['workers'] = 16", count == 16);
      case 2 -> flag("server.a['workers'] != 8", count != 8);
      case 3 -> flag("server.a['statistics'] = false", !isOn);
      case 4 -> flag("server.a['statistics'] != true", !isOn);
      default ->
          flag("flag(server.a['statistics']) exists and not flag(server.a['statistics'])", !isOn);
    };
  }

  private Question aboutNodes() {
    var nodes =
        Stream.generate(() ->
                new Node(
                    random.ints(2, 1, 4).boxed().toList(),
                    List.of(this.<String>any("ssd", "edge", "offline"))))
            .limit(1 + random.nextInt(3))
            .toList();
    server.a = nodes;
    var isOffline = nodes.stream().anyMatch(node -> node.tags().contains("offline"));
    var sum = nodes.stream().mapToInt(node -> node.ports().get(0)).sum();
    return switch (random.nextInt(5)) {
      case 0 -> flag("'offline' in server.a[*].tags", isOffline);
      case 1 -> flag("'offline' in server.a[*].tags[*]", isOffline);
      case 2 -> flag("any(server.a, it.tags.contains('offline'))", isOffline);
      case 3 -> number("sum(server.a[*].ports[0])", sum);
      default ->
          number(
              "count(server.a[where it.ports[1] = 2])",
              nodes.stream().filter(node -> node.ports().get(1) == 2).toList().size());
    };
  }

  private <T> Collection<T> collection(List<T> items) {
    return switch (random.nextInt(7)) {
      case 0 -> new ArrayList<>(items);
      case 1 -> new HashSet<>(items);
      case 2 -> Set.copyOf(items);
      case 3 -> new ArrayDeque<>(items);
      case 4 -> Collections.unmodifiableList(items);
      case 5 -> ImmutableSet.copyOf(items);
      default -> ImmutableList.copyOf(items);
    };
  }

  private <T> Map<T, Integer> map(Map<T, Integer> entries) {
    return switch (random.nextInt(7)) {
      case 0 -> entries;
      case 1 -> new LinkedHashMap<>(entries);
      case 2 -> new ConcurrentHashMap<>(entries);
      case 3 -> Map.copyOf(entries);
      case 4 -> Collections.unmodifiableMap(entries);
      case 5 -> ImmutableMap.copyOf(entries);
      default -> new RemoteMap<>(entries);
    };
  }

  private static Object wrap(int wrapper, @Nullable Object value) {
    return switch (wrapper) {
      case 0 -> Optional.ofNullable(value);
      case 1 -> new AtomicReference<>(value);
      case 2 -> CompletableFuture.completedFuture(value);
      default -> com.google.common.base.Optional.fromNullable(value);
    };
  }

  private Question flag(String condition, @Nullable Boolean inJava) {
    return new Question(server, "\"flag\": \"" + condition + "\"", condition, inJava);
  }

  private Question number(String expression, int inJava) {
    return new Question(server, "\"number\": \"" + expression + "\"", null, (long) inJava);
  }

  private Question orZero(String expression, @Nullable Integer inJava) {
    var field = "\"number\": [\"" + expression + "\", \"0\"]";
    return new Question(server, field, null, inJava == null ? null : (Long) inJava.longValue());
  }

  private Question time(String expression, Duration inJava) {
    var field = "\"number\": \"" + expression + "\", \"unit\": ";
    return random.nextBoolean()
        ? new Question(server, field + "\"milliseconds\"", null, inJava.toMillis())
        : new Question(server, field + "\"seconds\"", null, inJava.toSeconds());
  }

  @SafeVarargs
  private <T> T any(T... choices) {
    return Objects.requireNonNull(choices[random.nextInt(choices.length)]);
  }

  @SafeVarargs
  private static <T> List<Written<T>> texts(Function<T, String> text, T... values) {
    var all = new ArrayList<Written<T>>();
    for (var value : values) {
      all.add(new Written<>(value, "'" + text.apply(value) + "'"));
    }
    return all;
  }

  @SafeVarargs
  private static <T extends Number> List<Written<T>> numbers(T... values) {
    var all = new ArrayList<Written<T>>();
    for (var value : values) {
      all.add(new Written<>(value, String.valueOf(value.intValue())));
    }
    return all;
  }
}
