package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.Argument;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.MethodEffect;
import dev.usagetelemetry.cli.classfile.ResolvedType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.cli.classfile.ValueTypes;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.DerivedFromText;
import dev.usagetelemetry.profile.ExprText;
import dev.usagetelemetry.profile.PerElementLets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows the expressions of a profile through the classes of one version of a server. {@link
 * ConditionCheck} follows those that are true or false.
 */
public final class Paths extends ConditionCheck {

  private final Profile profile;
  private final HookedMethods hooked;
  private final Map<String, ResolvedType> names = new HashMap<>();
  private final MeaningfulText meaningful;

  private final Set<String> ofEachElement;
  private final DerivedFromText derived;
  private final MethodEffect effects;

  public Paths(Profile profile, ClassFiles classes) {
    this(profile, classes, new DeclaredMembers(classes));
  }

  private Paths(Profile profile, ClassFiles classes, DeclaredMembers members) {
    super(classes, members);
    this.profile = profile;
    this.hooked = new HookedMethods(classes, members);
    this.meaningful = new MeaningfulText(classes, members);
    this.ofEachElement = PerElementLets.in(profile.lets());
    this.derived = new DerivedFromText(profile.lets());
    this.effects = new MethodEffect(classes);
  }

  /** The methods that the hooks of the profile fit. */
  public HookedMethods hooked() {
    return hooked;
  }

  /** Why a hook never fires in this version. */
  public String whyMissing(Hook hook) {
    return new MissingHook(hook, hooked, classes).why();
  }

  /** Which types can make which values of the message. */
  public ValueTypes values() {
    return values;
  }

  /** Which types have a meaningful text. */
  public MeaningfulText meaningful() {
    return meaningful;
  }

  /** Whether an object of these types has a method {@code info(String)}, as far as can be told. */
  public boolean isLogger(JavaType type) {
    return !members.call(type, "info", List.of(new Argument(JavaType.STRING, "")), false).isEmpty();
  }

  /** Receives what is noticed from now on, until the next call. */
  public PathNotes beginNotes() {
    followed = new PathNotes();
    return followed;
  }

  /** Where an expression leads. */
  public ResolvedType follow(Expr expr) {
    return follow(expr, null);
  }

  /** Where an expression leads if its value becomes a number or a version in the message. */
  public ResolvedType followAmount(Expr expr) {
    var found = follow(expr);
    return found instanceof Types && derived.isDerived(expr)
        ? Types.of(JavaType.MADE_OF_TEXT)
        : found;
  }

  /**
   * Where an expression leads.
   *
   * @param it the type of the current element, if it is known
   */
  @Override
  public ResolvedType follow(Expr expr, @Nullable ResolvedType it) {
    return Objects.requireNonNull(visit(expr, it));
  }

  @Override
  public ResolvedType literal(Expr.Literal expr, @Nullable ResolvedType it) {
    var value = expr.value();
    return Types.of(
        value instanceof String
            ? JavaType.STRING
            : value instanceof Boolean ? JavaType.BOOLEAN : JavaType.NUMBER);
  }

  @Override
  public ResolvedType name(Expr.Name expr, @Nullable ResolvedType it) {
    return named(expr.name(), it);
  }

  @Override
  public ResolvedType element(Expr.It expr, @Nullable ResolvedType it) {
    return it == null ? Types.of(JavaType.UNKNOWN) : it;
  }

  @Override
  public ResolvedType staticMembers(Expr.Static expr, @Nullable ResolvedType it) {
    return classNamed(expr.className());
  }

  @Override
  public ResolvedType classOf(Expr.ClassOf expr, @Nullable ResolvedType it) {
    return classNamed(expr.className()) instanceof Missing missing
        ? missing
        : Types.of(new JavaType("java.lang.Class", List.of(JavaType.of(expr.className()))));
  }

  @Override
  public ResolvedType resource(Expr.Resource expr, @Nullable ResolvedType it) {
    var file = classes.path().properties(expr.path());
    if (file.isEmpty()) {
      return new Missing.NoFile(expr.path());
    }
    return file.get().containsKey(expr.key())
        ? Types.of(JavaType.STRING)
        : new Missing.NoProperty(expr.path(), expr.key());
  }

  @Override
  public ResolvedType refused(Expr.Refused expr, @Nullable ResolvedType it) {
    followed.refused.add(ExprText.of(expr) + " " + expr.why());
    return Types.of(JavaType.UNKNOWN);
  }

  @Override
  public ResolvedType manifest(Expr.Manifest expr, @Nullable ResolvedType it) {
    var of = expr.of();
    var owner = of == null ? hooked.started(profile) : follow(of, it);
    if (!(owner instanceof Types types)) {
      return owner;
    }
    var declaring = types.types().stream().map(Paths::named).toList();
    return declaring.stream().anyMatch(type -> mayHave(type, expr.key()))
        ? Types.of(JavaType.STRING)
        : new Missing.NoManifestEntry(declaring.get(0), expr.key());
  }

  /** The class that {@code class(...)} names, or the type itself. */
  private static JavaType named(JavaType type) {
    return type.name().equals("java.lang.Class") ? type.lastArgument() : type;
  }

  /** The declaring type may be in another jar than the class that implements it. */
  private boolean mayHave(JavaType type, String entry) {
    return type.isUnknown()
        || classes.path().jarOf(type.name()).mayHave(entry)
        || classes.subtypesOf(type.name()).stream()
            .anyMatch(below -> classes.path().jarOf(below).mayHave(entry));
  }

  @Override
  public ResolvedType setting(Expr.Setting expr, @Nullable ResolvedType it) {
    return Types.of(JavaType.STRING);
  }

  @Override
  public ResolvedType mbean(Expr.MBean expr, @Nullable ResolvedType it) {
    return Types.of(JavaType.UNKNOWN);
  }

  @Override
  public ResolvedType field(Expr.Field expr, @Nullable ResolvedType it) {
    var isStatic = expr.of() instanceof Expr.Static;
    return step(
        expr.of(),
        it,
        expr,
        type -> {
          var found = members.field(type, expr.name(), isStatic);
          if (found.stream().anyMatch(members::isReadOnce)) {
            followed.refused.add(ExprText.of(expr) + " can be read only once");
          }
          return found;
        });
  }

  @Override
  public ResolvedType call(Expr.Call call, @Nullable ResolvedType it) {
    var isStatic = call.of() instanceof Expr.Static;
    var arguments = new ArrayList<Argument>();
    for (var argument : call.arguments()) {
      if (!(follow(argument, it) instanceof Types types)) {
        return follow(argument, it);
      }
      var type = types.first();
      if (!(argument instanceof Expr.Literal) && meaningful.mayHoldText(type, isStatic)) {
        derived.note(call);
      }
      arguments.add(
          new Argument(type, argument instanceof Expr.Literal literal ? literal.value() : null));
    }
    return step(
        call.of(),
        it,
        call,
        type -> {
          var results = members.call(type, call.method(), arguments, isStatic);
          if (members.mayHaveSideEffects(type, call.method(), arguments.size())
              || results.stream().anyMatch(members::isOpened)) {
            followed.refused.add(
                "%s: that method may do more than read %s, going by its name or its result. Read a field instead"
                    .formatted(ExprText.of(call), type));
          } else if (!classes.isJdk(type.each().name())) {
            effects
                .of(type, call.method(), arguments.size())
                .ifPresent(effect -> followed.acting.add(ExprText.of(call) + " " + effect));
          }
          if (isText(type) && results.stream().anyMatch(Paths::isNumber)) {
            derived.note(call);
          }
          return results;
        });
  }

  private static boolean isText(JavaType type) {
    return ValueTypes.isText(type.each());
  }

  private static boolean isNumber(JavaType type) {
    return ValueTypes.isNumber(type.each());
  }

  @Override
  public ResolvedType each(Expr.Each expr, @Nullable ResolvedType it) {
    var of = follow(expr.of(), it);
    // On several values, it goes to the elements of each.
    var inside = elements(of.map(JavaType::each), expr).map(JavaType::many);
    // A capture that keeps all stands for its objects, unless these are containers.
    var isSet =
        expr.of() instanceof Expr.Name && of instanceof Types types && types.first().isMany();
    return isSet && inside instanceof Missing ? of : inside;
  }

  @Override
  public ResolvedType at(Expr.At expr, @Nullable ResolvedType it) {
    var of = follow(expr.of(), it);
    if (!(of instanceof Types types) || !(expr.key().value() instanceof String key)) {
      return elements(of, expr);
    }
    var values = new LinkedHashSet<JavaType>();
    for (var type : types.types()) {
      members.keyed(type).ifPresent(values::add);
      var map = type.each();
      if (map.name().startsWith("java.util.") && map.arguments().size() == 2) {
        noteComparison(
            expr,
            listed.constants(map.arguments().get(0)).isEmpty()
                ? null
                : listed.whyNever(Set.of(map.arguments().get(0)), key));
      }
    }
    return values.isEmpty()
        ? new Missing.WrongType(ExprText.of(expr), types.first(), Missing.Needed.KEYS)
        : new Types(values);
  }

  @Override
  public ResolvedType quantified(Expr.Quantified expr, @Nullable ResolvedType it) {
    var element = holding(expr, it);
    return expr.quantifier() == Expr.Quantifier.WHERE
        ? element.map(JavaType::many)
        : flagUnlessMissing(element);
  }

  @Override
  public ResolvedType numberIn(Expr.NumberIn expr, @Nullable ResolvedType it) {
    return ofText(expr.of(), it, JavaType.NUMBER);
  }

  @Override
  public ResolvedType versionAfter(Expr.VersionAfter expr, @Nullable ResolvedType it) {
    return ofText(expr.of(), it, JavaType.STRING);
  }

  @Override
  public ResolvedType choice(Expr.Choice expr, @Nullable ResolvedType it) {
    if (condition(expr.condition(), it) instanceof Missing missing) {
      return missing;
    }
    var otherwise = expr.otherwise();
    if (otherwise != null && testsForWhatIsMissing(expr.condition(), it)) {
      // The first branch is for other versions.
      return follow(otherwise, it);
    } else if (otherwise != null) {
      return operand(expr.value(), it).or(operand(otherwise, it));
    }
    // Without the class, the condition is false, and so the value is absent.
    return expr.condition() instanceof Expr.Is is
            && testedClass(is.className()) instanceof Missing missing
        ? missing
        : follow(expr.value(), it);
  }

  private boolean testsForWhatIsMissing(Expr condition, @Nullable ResolvedType it) {
    return condition instanceof Expr.Unary test
        && test.question() == Expr.Question.EXISTS
        && alternative(test.of(), it) instanceof Missing;
  }

  /** Where the first of several expressions that has a value may lead. */
  public ResolvedType firstOf(List<Expr> alternatives, @Nullable ResolvedType it) {
    ResolvedType all = new Missing.Nothing();
    for (var alternative : alternatives) {
      all = all.or(alternative(alternative, it));
    }
    return all;
  }

  /** The same for conditions that choose a token. The agent skips those that are unknown. */
  public ResolvedType anyOf(List<Expr> conditions, @Nullable ResolvedType it) {
    ResolvedType all = new Missing.Nothing();
    for (var condition : conditions) {
      all = all.or(operand(condition, it));
    }
    return all;
  }

  /** The elements of what several alternatives lead to. */
  public ResolvedType elementsOf(List<Expr> containers) {
    return apart(() -> firstOf(containers, null)) instanceof Types types
        ? elementsOrSelf(types)
        : new Missing.Nothing();
  }

  /** Why no value of these types has a text; empty if one may. */
  public Optional<String> whyNever(Types types, String text) {
    return Optional.ofNullable(listed.whyNever(types.types(), text));
  }

  /** Follows something that has its own place in the profile, where its operands are reported. */
  private ResolvedType apart(Supplier<ResolvedType> following) {
    var outer = followed;
    followed = new PathNotes();
    try {
      return following.get();
    } finally {
      followed = outer;
    }
  }

  @Override
  public ResolvedType aggregate(Expr.Aggregate aggregate, @Nullable ResolvedType it) {
    ResolvedType all = new Missing.Nothing();
    for (var operand : aggregate.of()) {
      var found = operand(operand, it);
      if (found instanceof Types types
          && takesNumbers(aggregate.function())
          && values.number(operand, elementsOrSelf(types)) instanceof Missing missing) {
        return missing;
      }
      all = all.or(found);
    }
    if (!(all instanceof Types types)) {
      return all;
    }
    return switch (aggregate.function()) {
      case COUNT -> counted(types, aggregate);
      case SUM, MIN, MAX -> Types.of(JavaType.NUMBER);
      case SIMPLENAME -> Types.of(JavaType.STRING);
      case FIRST -> elementsOrSelf(types);
      case UNION, DISTINCT -> elementsOrSelf(types).map(JavaType::many);
    };
  }

  private static boolean takesNumbers(Expr.Function function) {
    return switch (function) {
      case SUM, MIN, MAX -> true;
      case COUNT, FIRST, UNION, DISTINCT, SIMPLENAME -> false;
    };
  }

  /** Counts only types with a size. */
  private ResolvedType counted(Types types, Expr whole) {
    return types.types().stream().anyMatch(values::hasSize)
        ? Types.of(JavaType.NUMBER)
        : elements(types, whole);
  }

  /** The types of the elements; a type without elements stays itself. */
  private ResolvedType elementsOrSelf(Types types) {
    return types.map(type -> members.element(type).orElse(type));
  }

  /**
   * {@code a[where c]}, {@code any(a, c)}: the elements, if the condition can be evaluated for
   * them.
   */
  private ResolvedType holding(Expr.Quantified expr, @Nullable ResolvedType it) {
    var element = elements(follow(expr.of(), it), expr);
    if (element instanceof Missing) {
      return element;
    }
    return condition(expr.condition(), element) instanceof Missing missing ? missing : element;
  }

  private ResolvedType step(
      Expr of, @Nullable ResolvedType it, Expr whole, Function<JavaType, Set<JavaType>> step) {
    var from = follow(of, it);
    if (!(from instanceof Types types)) {
      return from;
    }
    var found = types.isOpen() ? types.types() : types.stepped(step);
    if (found.isEmpty()) {
      return new Missing.NoMember(
          ExprText.of(whole), new MemberSuggestion(members).in(types.first(), whole));
    } else if (new Types(found).isOpen() && !members.isDeclaredAnywhere(whole)) {
      // Whatever class the object turns out to have, it cannot have this member.
      return new Missing.NoMember(ExprText.of(whole), "any class");
    } else if (types.isOpen()) {
      followed.lost.add(ExprText.of(of));
    }
    return new Types(found);
  }

  private ResolvedType classNamed(String name) {
    return classes.find(name).isPresent() ? Types.of(JavaType.of(name)) : new Missing.NoClass(name);
  }

  private ResolvedType named(String name, @Nullable ResolvedType it) {
    if (ofEachElement.contains(name)) {
      return firstOf(Objects.requireNonNull(profile.lets().get(name)), it);
    }
    var known = names.get(name);
    if (known == null) {
      var let = profile.lets().get(name);
      known = let == null ? hooked.captured(profile, name) : apart(() -> firstOf(let, null));
      names.put(name, known);
    }
    return known;
  }
}
