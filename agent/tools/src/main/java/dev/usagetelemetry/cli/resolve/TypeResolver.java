package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.Argument;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.ListedValues;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a profile's expressions against the class files of one version of a server. The result
 * is the types that a value can have, or the reason why it has none. Other problems go to {@link
 * ResolutionNotes}.
 *
 * <p>The parameter {@code it} is the type of the current element, as inside {@code [where ...]}, or
 * null if there is none.
 */
public final class TypeResolver implements Expr.Visitor<ResolvedType, ResolvedType> {

  private final Profile profile;
  private final ClassFiles classes;
  private final DeclaredMembers members;
  private final ValueTypes values;
  private final HookedMethods hooked;
  private final DerivedFromText derived;
  private final Set<String> letsThatUseIt;
  private final Map<String, ResolvedType> resolvedNames = new HashMap<>();

  private final MemberResolver fieldsAndCalls;
  private final ContainerResolver containers;
  private final ConditionResolver conditions;
  private final ClassPathResolver classPath;

  private ResolutionNotes notes = new ResolutionNotes();

  public TypeResolver(Profile profile, ClassFiles classes) {
    this.profile = profile;
    this.classes = classes;
    this.members = new DeclaredMembers(classes);
    this.values = new ValueTypes(classes, members);
    this.hooked = new HookedMethods(classes, members);
    this.derived = new DerivedFromText(profile.lets());
    this.letsThatUseIt = PerElementLets.in(profile.lets());
    this.fieldsAndCalls = new MemberResolver(this, classes, members, derived);
    this.containers = new ContainerResolver(this, classes, members, values);
    this.conditions = new ConditionResolver(this, classes, values);
    this.classPath = new ClassPathResolver(classes);
  }

  public HookedMethods hooked() {
    return hooked;
  }

  public String whyMissing(Hook hook) {
    return new MissingHook(hook, hooked, classes).why();
  }

  public ValueTypes values() {
    return values;
  }

  public MeaningfulText meaningful() {
    return new MeaningfulText(classes, members);
  }

  /** Returns whether this type may have a method {@code info(String)}. */
  public boolean isLogger(JavaType type) {
    return !members.call(type, "info", List.of(new Argument(JavaType.STRING, "")), false).isEmpty();
  }

  /**
   * Returns why no value of these types can equal a text, as for a misspelled enum constant; null
   * if one may.
   */
  public @Nullable String whyNever(Types types, String text) {
    return new ListedValues(classes).whyNever(types.types(), text);
  }

  /** Returns new, empty notes, in which this resolver collects problems until the next call. */
  public ResolutionNotes beginNotes() {
    notes = new ResolutionNotes();
    return notes;
  }

  /** Returns whether an expression is a call of {@code getBean}, or a name for such a call. */
  boolean isBean(Expr expr) {
    return expr instanceof Expr.Name name
        ? profile.lets().getOrDefault(name.name(), List.of()).stream().anyMatch(this::isBean)
        : expr instanceof Expr.Call call && call.method().equals("getBean");
  }

  ResolutionNotes notes() {
    return notes;
  }

  public ResolvedType resolve(Expr expr) {
    return resolve(expr, null);
  }

  public ResolvedType resolve(Expr expr, @Nullable ResolvedType it) {
    return Objects.requireNonNull(visit(expr, it));
  }

  /**
   * Resolves the type of an expression whose value is sent as a number or a version. A value that
   * is computed from a text, and so could reveal it, gets a type that no message field accepts.
   */
  public ResolvedType resolveAmount(Expr expr) {
    var found = resolve(expr);
    return found instanceof Types && derived.isDerived(expr)
        ? Types.of(JavaType.MADE_OF_TEXT)
        : found;
  }

  /**
   * Returns the union of the types of the alternatives that resolve; {@code Missing} if none does.
   */
  public ResolvedType firstOf(List<Expr> alternatives, @Nullable ResolvedType it) {
    ResolvedType all = new Missing.Nothing();
    for (var alternative : alternatives) {
      all = all.or(alternative(alternative, it));
    }
    return all;
  }

  /**
   * Returns the union of the types of the conditions that resolve; {@code Missing} if none does.
   * Each is recorded, so that {@code check} can report one that the agent would skip.
   */
  public ResolvedType anyOf(List<Expr> conditions, @Nullable ResolvedType it) {
    ResolvedType all = new Missing.Nothing();
    for (var condition : conditions) {
      all = all.or(operand(condition, it));
    }
    return all;
  }

  /**
   * Returns the types of these alternative expressions, with each container replaced by its element
   * type; {@code Missing} if none resolves.
   */
  public ResolvedType elementsOf(List<Expr> alternatives) {
    return withSeparateNotes(() -> firstOf(alternatives, null)) instanceof Types types
        ? containers.elementsOrSelf(types)
        : new Missing.Nothing();
  }

  /**
   * Resolves the type of one alternative. If it does not resolve, the notes on its operands are
   * dropped, because the agent will never evaluate them.
   */
  ResolvedType alternative(Expr expr, @Nullable ResolvedType it) {
    var before = new LinkedHashMap<>(notes.operands);
    var found = resolve(expr, it);
    if (found instanceof Missing) {
      notes.operands.clear();
      notes.operands.putAll(before);
    }
    return found;
  }

  /**
   * Returns the type of an optional operand, such as one side of {@code or}, and records it so that
   * {@code check} can report a missing one.
   */
  ResolvedType operand(Expr expr, @Nullable ResolvedType it) {
    var found = alternative(expr, it);
    notes.operands.merge(ExprText.of(expr), found, ResolvedType::or);
    return found;
  }

  /**
   * Returns the type of a function that parses a text, such as {@code flag(...)}: {@code result},
   * or many of them for many texts. It is {@code Missing} if the argument does not resolve.
   */
  ResolvedType parsedFromText(Expr text, @Nullable ResolvedType it, JavaType result) {
    var found = resolve(text, it);
    return found instanceof Types types ? types.oneForEach(result) : found;
  }

  ResolvedType elements(ResolvedType container, Expr whole) {
    return containers.elements(container, whole);
  }

  ResolvedType condition(Expr expr, @Nullable ResolvedType it) {
    return conditions.condition(expr, it);
  }

  /**
   * Runs {@code resolving} without recording its problems. This is for a named expression or a
   * container, whose problems are reported where the profile defines it.
   */
  private ResolvedType withSeparateNotes(Supplier<ResolvedType> resolving) {
    var outer = notes;
    notes = new ResolutionNotes();
    try {
      return resolving.get();
    } finally {
      notes = outer;
    }
  }

  /**
   * Resolves the type of a name that the profile defines under {@code capture} or {@code let}. The
   * result is cached unless it depends on the current element {@code it}.
   */
  @Override
  public ResolvedType name(Expr.Name expr, @Nullable ResolvedType it) {
    var name = expr.name();
    if (letsThatUseIt.contains(name)) {
      return firstOf(Objects.requireNonNull(profile.lets().get(name)), it);
    }
    var known = resolvedNames.get(name);
    if (known == null) {
      var let = profile.lets().get(name);
      known =
          let == null
              ? hooked.captured(profile, name)
              : withSeparateNotes(() -> firstOf(let, null));
      resolvedNames.put(name, known);
    }
    return known;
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
  public ResolvedType element(Expr.It expr, @Nullable ResolvedType it) {
    return it == null ? Types.of(JavaType.UNKNOWN) : it;
  }

  @Override
  public ResolvedType refused(Expr.Refused expr, @Nullable ResolvedType it) {
    notes.refused.add(ExprText.of(expr) + " " + expr.why());
    return Types.of(JavaType.UNKNOWN);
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
  public ResolvedType numberIn(Expr.NumberIn expr, @Nullable ResolvedType it) {
    return parsedFromText(expr.of(), it, JavaType.NUMBER);
  }

  @Override
  public ResolvedType versionAfter(Expr.VersionAfter expr, @Nullable ResolvedType it) {
    return parsedFromText(expr.of(), it, JavaType.STRING);
  }

  @Override
  public ResolvedType staticMembers(Expr.Static expr, @Nullable ResolvedType it) {
    return classPath.classNamed(expr.className());
  }

  @Override
  public ResolvedType classOf(Expr.ClassOf expr, @Nullable ResolvedType it) {
    return classPath.classOf(expr);
  }

  @Override
  public ResolvedType resource(Expr.Resource expr, @Nullable ResolvedType it) {
    return classPath.resource(expr);
  }

  @Override
  public ResolvedType manifest(Expr.Manifest expr, @Nullable ResolvedType it) {
    var of = expr.of();
    return classPath.manifest(expr, of == null ? hooked.started(profile) : resolve(of, it));
  }

  @Override
  public ResolvedType field(Expr.Field expr, @Nullable ResolvedType it) {
    return fieldsAndCalls.field(expr, it);
  }

  @Override
  public ResolvedType call(Expr.Call expr, @Nullable ResolvedType it) {
    return fieldsAndCalls.call(expr, it);
  }

  @Override
  public ResolvedType each(Expr.Each expr, @Nullable ResolvedType it) {
    return containers.each(expr, it);
  }

  @Override
  public ResolvedType at(Expr.At expr, @Nullable ResolvedType it) {
    return containers.at(expr, it);
  }

  @Override
  public ResolvedType quantified(Expr.Quantified expr, @Nullable ResolvedType it) {
    return containers.quantified(expr, it);
  }

  @Override
  public ResolvedType aggregate(Expr.Aggregate expr, @Nullable ResolvedType it) {
    return containers.aggregate(expr, it);
  }

  @Override
  public ResolvedType binary(Expr.Binary expr, @Nullable ResolvedType it) {
    return conditions.binary(expr, it);
  }

  @Override
  public ResolvedType unary(Expr.Unary expr, @Nullable ResolvedType it) {
    return conditions.unary(expr, it);
  }

  @Override
  public ResolvedType is(Expr.Is expr, @Nullable ResolvedType it) {
    return conditions.is(expr, it);
  }

  @Override
  public ResolvedType choice(Expr.Choice expr, @Nullable ResolvedType it) {
    return conditions.choice(expr, it);
  }
}
