package dev.usagetelemetry.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks that both readers of the profile language agree: {@code capture} evaluates an expression
 * in the server's JVM, {@code check} follows it through class files. Each construct goes through
 * both, with each kind of operand.
 */
class OneMeaningTest {

  /** One value of each kind. */
  @SuppressWarnings({"unused", "UnusedVariable", "UnusedMethod"}) // read by reflection
  static final class Kinds {
    private final int number = 7;
    private final boolean flag = true;
    private final String text = "a";
    private final Optional<String> box = Optional.of("a");
    private final Optional<String> emptyBox = Optional.empty();
    private final AtomicInteger atomic = new AtomicInteger(3);
    private final Duration duration = Duration.ofMinutes(1);
    private final @Nullable String nothing = null;
    private final List<Integer> list = List.of(1, 2);
    private final List<Item> emptyList = List.of();
    private final Map<String, Integer> map = Map.of("a", 1);
    private final int[] array = {1, 2};
    private final Item item = new Item(3);
    private final List<Item> items = List.of(new Item(3), new Item(4));
    private final Object untyped = items;
    private final List<Map<String, Integer>> maps = List.of(map);

    void open() {}
  }

  record Item(int x) {}

  /** For these, class files alone show whether there is a value. */
  private static final List<String> DECIDED =
      List.of(
          "noSuch",
          "number",
          "flag",
          "text",
          "box",
          "atomic",
          "duration",
          "list",
          "map",
          "array",
          "item",
          "items");

  private static final List<String> UNDECIDED = List.of("emptyBox", "nothing", "emptyList");

  private static final String KINDS = "dev.usagetelemetry.cli.check.OneMeaningTest$Kinds";

  private static final List<String> CONSTRUCTS =
      List.of(
          "X",
          "X.x",
          "X.x()",
          "X[*]",
          "X[*].x",
          "X[where true]",
          "X[*]['a']",
          "X[where it exists]",
          "any(X, true)",
          "none(X, it = 5)",
          "count(X)",
          "sum(X)",
          "max(X, 1)",
          "first(X)",
          "union(X, X)",
          "distinct(X)",
          "simpleName(X)",
          "X + 1",
          "1 - X",
          "X if true",
          "1 if X exists else 2",
          "X = 1",
          "X != 'a'",
          "X starts 'a'",
          "X in ('a', 1)",
          "'a' in X",
          "X is java.lang.String",
          "X exists",
          "not X exists",
          "X exists and true",
          "X = 1 or true",
          "static(" + KINDS + ", X) exists");

  /**
   * Their result depends on the content of a text or a container, which class files do not show.
   */
  private static final List<String> DEPENDING =
      List.of(
          "X[0]",
          "X['a']",
          "number(X, 0, 100)",
          "versionAfter(X, 'a')",
          "flag(X)",
          "manifest(X, 'Title')",
          "class(" + KINDS + ")",
          "resource('a', 'b')",
          "resource('/a', 'b')",
          "variable('NO_SUCH')",
          "property('no.such')",
          "mbean('a:type=b', 'c')");

  private final Kinds server = new Kinds();
  private final Profile profile =
      OneServer.profile(
          """
          "capture": { "server": { "on": "exit of %s.open()", "means": "started" } }
          """
              .formatted(KINDS));
  private final TypeResolver paths =
      new TypeResolver(profile, ClassFiles.in(List.of(Path.of("target/test-classes"))));

  OneMeaningTest() throws Exception {}

  @Test
  void every_expression_with_a_value_resolves_in_class_files() throws Exception {
    var drift = new ArrayList<String>();
    for (var expression : all(CONSTRUCTS, DEPENDING)) {
      if (read(expression).equals("a value")
          && read(filled(expression)).equals("a value")
          && !resolves(expression)) {
        drift.add(expression);
      }
    }
    assertThat(drift).isEmpty();
  }

  @Test
  void no_expression_without_a_value_resolves_in_class_files() throws Exception {
    var drift = new ArrayList<String>();
    for (var construct : CONSTRUCTS) {
      for (var operand : DECIDED) {
        var expression = construct.replace("X", "server." + operand);
        if (read(expression).equals("absent") && resolves(expression)) {
          drift.add(expression);
        }
      }
    }
    assertThat(drift).isEmpty();
  }

  @Test
  void whatever_gives_many_values_has_elements_in_class_files() throws Exception {
    var withElements = new ArrayList<String>();
    var constructs = new ArrayList<>(CONSTRUCTS);
    constructs.addAll(DEPENDING);
    for (var construct : constructs) {
      for (var many :
          List.of("items[*]", "items[*].x", "items[where true]", "untyped[*].x", "maps[*]")) {
        var expression = "(" + construct.replace("X", "server." + many) + ")[0]";
        if (read(expression).equals("a value")) {
          withElements.add(expression);
        }
      }
    }
    assertThat(withElements)
        .contains("(simpleName(server.items[*]))[0]")
        .allSatisfy(expression -> assertThat(resolves(expression)).isTrue());
  }

  @Test
  void each_construct_of_the_language_is_compared() throws Exception {
    var seen = new HashSet<Class<?>>();
    for (var expression : all(CONSTRUCTS, DEPENDING)) {
      add(ProfileReader.expression(expression, profile), seen);
    }
    assertThat(seen).isEqualTo(constructs(Expr.class));
  }

  private static Set<Class<?>> constructs(Class<?> type) {
    var constructs = new HashSet<Class<?>>();
    for (var below : type.getPermittedSubclasses()) {
      constructs.addAll(below.isSealed() ? constructs(below) : Set.of(below));
    }
    return constructs;
  }

  private static void add(Expr expr, Set<Class<?>> to) {
    to.add(expr.getClass());
    expr.operands().forEach(operand -> add(operand, to));
  }

  private static List<String> all(List<String> constructs, List<String> more) {
    var all = new ArrayList<String>();
    for (var list : List.of(constructs, more)) {
      for (var construct : list) {
        for (var operands : List.of(DECIDED, UNDECIDED)) {
          operands.forEach(operand -> all.add(construct.replace("X", "server." + operand)));
        }
      }
    }
    return all;
  }

  /**
   * The same expression with a non-empty value of that type. The sum of an empty list is 0,
   * whatever the type of its elements.
   */
  private static String filled(String expression) {
    return expression
        .replace("server.emptyBox", "server.box")
        .replace("server.nothing", "server.text")
        .replace("server.emptyList", "server.items");
  }

  private boolean resolves(String expression) throws Exception {
    return paths.resolve(ProfileReader.expression(expression, profile))
        instanceof ResolvedType.Types;
  }

  private String read(String expression) throws Exception {
    try {
      var value = OneServer.read(expression, profile, server, Kinds.class);
      return value == null ? "absent" : "a value";
    } catch (ReadingFailed wrongType) {
      return "a failure";
    }
  }
}
