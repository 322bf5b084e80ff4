package dev.usagetelemetry.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An expression of a profile, as a syntax tree; docs/profile-reference.md explains the language.
 * The package {@code expression} evaluates it in the server's JVM, and {@code check} follows it
 * through class files. Both use a {@link Visitor}, so that neither can miss a construct.
 */
public sealed interface Expr {

  /**
   * Visits an expression, with one method for each construct.
   *
   * @param <I> what is known about the current element, the language's {@code it}
   * @param <R> the result for each construct; null if it is absent
   */
  interface Visitor<I, R> {

    default @Nullable R visit(Expr expr, @Nullable I it) {
      if (expr instanceof Literal literal) {
        return literal(literal, it);
      } else if (expr instanceof Name name) {
        return name(name, it);
      } else if (expr instanceof It element) {
        return element(element, it);
      } else if (expr instanceof Static members) {
        return staticMembers(members, it);
      } else if (expr instanceof ClassOf type) {
        return classOf(type, it);
      } else if (expr instanceof Resource resource) {
        return resource(resource, it);
      } else if (expr instanceof Manifest manifest) {
        return manifest(manifest, it);
      } else if (expr instanceof MBean bean) {
        return mbean(bean, it);
      } else if (expr instanceof Setting setting) {
        return setting(setting, it);
      } else if (expr instanceof Field field) {
        return field(field, it);
      } else if (expr instanceof Call call) {
        return call(call, it);
      } else if (expr instanceof At at) {
        return at(at, it);
      } else if (expr instanceof Each each) {
        return each(each, it);
      } else if (expr instanceof Aggregate aggregate) {
        return aggregate(aggregate, it);
      } else if (expr instanceof Quantified quantified) {
        return quantified(quantified, it);
      } else if (expr instanceof Unary unary) {
        return unary(unary, it);
      } else if (expr instanceof Binary binary) {
        return binary(binary, it);
      } else if (expr instanceof NumberIn numberIn) {
        return numberIn(numberIn, it);
      } else if (expr instanceof VersionAfter versionAfter) {
        return versionAfter(versionAfter, it);
      } else if (expr instanceof Choice choice) {
        return choice(choice, it);
      } else if (expr instanceof Is question) {
        return is(question, it);
      }
      return refused((Refused) expr, it);
    }

    @Nullable R literal(Literal expr, @Nullable I it);

    @Nullable R name(Name expr, @Nullable I it);

    @Nullable R element(It expr, @Nullable I it);

    @Nullable R staticMembers(Static expr, @Nullable I it);

    @Nullable R classOf(ClassOf expr, @Nullable I it);

    @Nullable R resource(Resource expr, @Nullable I it);

    @Nullable R manifest(Manifest expr, @Nullable I it);

    @Nullable R mbean(MBean expr, @Nullable I it);

    @Nullable R setting(Setting expr, @Nullable I it);

    @Nullable R field(Field expr, @Nullable I it);

    @Nullable R call(Call expr, @Nullable I it);

    @Nullable R at(At expr, @Nullable I it);

    @Nullable R each(Each expr, @Nullable I it);

    @Nullable R aggregate(Aggregate expr, @Nullable I it);

    @Nullable R quantified(Quantified expr, @Nullable I it);

    @Nullable R unary(Unary expr, @Nullable I it);

    @Nullable R binary(Binary expr, @Nullable I it);

    @Nullable R numberIn(NumberIn expr, @Nullable I it);

    @Nullable R versionAfter(VersionAfter expr, @Nullable I it);

    @Nullable R choice(Choice expr, @Nullable I it);

    @Nullable R is(Is expr, @Nullable I it);

    @Nullable R refused(Refused expr, @Nullable I it);
  }

  /**
   * Returns the direct subexpressions in their written order, except that a {@link Choice} returns
   * its condition first.
   */
  default List<Expr> operands() {
    return List.of();
  }

  /** A string, number or boolean in the profile, or a list of these after {@code in}. */
  record Literal(Object value) implements Expr {}

  /**
   * The name of a captured object, a counter or a {@code let} (a named expression of the profile).
   */
  record Name(String name) implements Expr {}

  /** {@code it}: the current element of the collection that a filter or a field iterates over. */
  record It() implements Expr {}

  /**
   * {@code static(a.b.C)}: the static members of a class that the server has loaded.
   *
   * @param near object whose class loader finds the class, null for the server's class loader
   */
  record Static(String className, @Nullable Expr near) implements Expr {
    @Override
    public List<Expr> operands() {
      return near == null ? List.of() : List.of(near);
    }
  }

  /** {@code class(a.b.C)}: the {@code Class} object, to pass as an argument of a call. */
  record ClassOf(String className) implements Expr {}

  /** {@code resource('path', 'key')}: an entry of a properties file on the server's class path. */
  record Resource(String path, String key) implements Expr {
    /**
     * Returns whether a path stays on the class path: no absolute path, no drive, no {@code ..}, no
     * URL.
     */
    public static boolean isWithinClassPath(String path) {
      return !path.isEmpty()
          && !path.startsWith("/")
          && !("/" + path + "/").contains("/../")
          && path.indexOf('\\') < 0
          && path.indexOf(':') < 0
          && path.indexOf('%') < 0;
    }
  }

  /**
   * {@code manifest('key')}: a main attribute in the manifest of the server's jar.
   *
   * @param of an object or a class whose jar is read instead; null for the server's jar
   */
  record Manifest(@Nullable Expr of, String key) implements Expr {
    @Override
    public List<Expr> operands() {
      return of == null ? List.of() : List.of(of);
    }
  }

  /** {@code mbean('name', 'attribute')}: the value of an attribute of an MBean. */
  record MBean(String objectName, String attribute) implements Expr {}

  /**
   * {@code variable('NAME')} or {@code property('name')}: an environment variable or a system
   * property of the process.
   */
  record Setting(Origin origin, String name) implements Expr {
    public enum Origin {
      VARIABLE,
      PROPERTY
    }
  }

  /** An expression that always has exactly one subexpression, such as a field access. */
  sealed interface Step extends Expr {

    Expr of();

    @Override
    default List<Expr> operands() {
      return List.of(of());
    }
  }

  /** {@code .name}: reads a field of an object. */
  record Field(Expr of, String name) implements Step {}

  /** {@code .name(arguments)}: calls a method of an object. */
  record Call(Expr of, String method, List<Expr> arguments) implements Expr {
    @Override
    public List<Expr> operands() {
      var operands = new ArrayList<Expr>(arguments.size() + 1);
      operands.add(of);
      operands.addAll(arguments);
      return operands;
    }
  }

  /** {@code [2]} or {@code ['key']}: selects an element by its index or key. */
  record At(Expr of, Literal key) implements Step {
    /**
     * Returns whether the step before this one applies to each of several values. An index is then
     * ambiguous if these are containers, as in {@code nodes[*].ports[0]}.
     */
    public boolean followsStepOnEach() {
      return of instanceof Step || of instanceof Call;
    }
  }

  /** {@code [*]}: applies the following steps to every element of a collection. */
  record Each(Expr of) implements Step {}

  /** {@code count(...)} and the other functions over many values. */
  record Aggregate(Function function, List<Expr> of) implements Expr {
    @Override
    public List<Expr> operands() {
      return of;
    }
  }

  /**
   * {@code many[where condition]} or {@code any(many, condition)}: tests a condition for each
   * element.
   */
  record Quantified(Quantifier quantifier, Expr of, Expr condition) implements Expr {
    @Override
    public List<Expr> operands() {
      return List.of(of, condition);
    }
  }

  /** A boolean operator with one operand: {@code not a}, {@code a exists} or {@code flag(a)}. */
  record Unary(Question question, Expr of) implements Step {}

  /**
   * An operator with two operands, such as {@code a + b}, {@code a and b} or {@code a in ('X',
   * 'Y')}.
   */
  record Binary(Expr left, Operator operator, Expr right) implements Expr {
    @Override
    public List<Expr> operands() {
      return List.of(left, right);
    }
  }

  /**
   * {@code number(a, 1, 100)}: parses a text as a whole number, which must be between the bounds,
   * inclusive.
   */
  record NumberIn(Expr of, int min, int max) implements Step {
    /**
     * The largest allowed {@code max - min} in {@code number(text, min, max)}. A wider range could
     * identify one installation.
     */
    public static final int MAX_RANGE = 1_000_000;
  }

  /**
   * {@code versionAfter(a, 'Apache Tomcat/')}: the version that follows this prefix in the text
   * {@code a}.
   */
  record VersionAfter(Expr of, String name) implements Step {}

  /**
   * {@code a if condition else b}. Without {@code else}, the expression has no value if the
   * condition is false.
   */
  record Choice(Expr value, Expr condition, @Nullable Expr otherwise) implements Expr {
    @Override
    public List<Expr> operands() {
      return otherwise == null ? List.of(condition, value) : List.of(condition, value, otherwise);
    }
  }

  /** {@code a is x.y.Z}: whether the value is an instance of the class with this name. */
  record Is(Expr of, String className) implements Step {}

  /**
   * A part of an expression that is forbidden, such as reading a static member of the JDK. The
   * profile stays valid, and only the fields that evaluate this part fail.
   *
   * @param why the reason, worded to follow the part's text: "is refused: ..."
   */
  record Refused(Expr step, String why) implements Expr {}

  enum Function {
    COUNT,
    SUM,
    MIN,
    MAX,
    FIRST,
    UNION,
    DISTINCT,
    SIMPLENAME
  }

  enum Quantifier {
    WHERE,
    ANY,
    ALL,
    NONE
  }

  enum Question {
    NOT,
    EXISTS,
    /** Parses a text of the server, such as "true", as a boolean. */
    FLAG
  }

  enum Operator {
    OR("or"),
    AND("and"),
    EQUAL("="),
    UNEQUAL("!="),
    LESS("<"),
    GREATER(">"),
    STARTS("starts"),
    ENDS("ends"),
    CONTAINS("contains"),
    IN("in"),
    PLUS("+"),
    MINUS("-");

    private final String sign;

    Operator(String sign) {
      this.sign = sign;
    }

    public String sign() {
      return sign;
    }
  }
}
