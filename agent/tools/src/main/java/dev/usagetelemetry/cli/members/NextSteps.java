package dev.usagetelemetry.cli.members;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.MethodEffect;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.classfile.ResolvedType.Types;
import dev.usagetelemetry.cli.classfile.Signature;
import dev.usagetelemetry.cli.resolve.TypeResolver;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ProfileReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fields and side-effect-free methods of the class {@code from}, for the command {@code
 * members}.
 *
 * @param steps each member as a profile writes it, such as {@code .getPort()}, with its type
 */
public record NextSteps(String from, Map<String, String> steps) {

  /**
   * The {@code members} command omits methods with more arguments than this, because they are
   * hardly ever getters.
   */
  private static final int MAX_ARGUMENTS = 2;

  /**
   * Sorts constants last, because a class may have a hundred of them and a profile rarely needs
   * one.
   */
  private static final Comparator<String> ORDER =
      Comparator.<String, Boolean>comparing(step -> step.matches(".*\\.[A-Z0-9_]+"))
          .thenComparing(Comparator.naturalOrder());

  public NextSteps {
    var sorted = new TreeMap<String, String>(ORDER);
    sorted.putAll(steps);
    steps = sorted;
  }

  public static List<NextSteps> fromClass(String name, ClassFiles classes) {
    if (classes.find(name).isEmpty()) {
      throw new Command.Failed("there is no class " + name + classes.suggestName(name));
    }
    return of(JavaType.of(name), classes);
  }

  /**
   * Returns the members that a profile can read from the result of an expression.
   *
   * @throws Command.Failed if the expression does not resolve, or the class files do not give its
   *     type
   */
  public static List<NextSteps> from(Profile profile, String expression, ClassFiles classes)
      throws ProfileException {
    var found =
        new TypeResolver(profile, classes).resolve(ProfileReader.expression(expression, profile));
    if (found instanceof Missing missing) {
      throw new Command.Failed(missing.why());
    }
    var types = ((Types) found).types();
    var all = new ArrayList<NextSteps>();
    for (var type : types) {
      if (type.isUnknown()) {
        throw new Command.Failed("the class files do not give the type of " + expression);
      }
      all.addAll(of(type, classes));
    }
    return all;
  }

  /**
   * Returns the members that a profile can read from a type, grouped by declaring class: the type,
   * its supertypes and its subinterfaces, except the JDK's. A container is replaced by its element
   * type, if that is known.
   */
  private static List<NextSteps> of(JavaType type, ClassFiles classes) {
    var members = new DeclaredMembers(classes);
    var element = members.element(type);
    if (element.isPresent() && !element.get().isUnknown()) {
      return of(element.get(), classes);
    }
    var effects = new MethodEffect(classes);
    var interfacesBelow =
        classes.subtypesOf(type.name()).stream()
            .sorted()
            .flatMap(name -> classes.find(name).stream())
            .filter(ClassShape::isInterface);
    return Stream.concat(classes.withSupers(type.name()).stream(), interfacesBelow)
        .filter(shape -> !classes.isJdk(shape.name()))
        .map(shape -> new NextSteps(shape.name(), steps(shape, members, effects)))
        .filter(reachable -> !reachable.steps().isEmpty())
        .toList();
  }

  private static Map<String, String> steps(
      ClassShape shape, DeclaredMembers members, MethodEffect effects) {
    var steps = new TreeMap<String, String>();
    shape
        .fields()
        .forEach((name, signature) ->
            steps.put(
                from(shape, shape.staticFields().contains(name)) + name,
                members.unwrapped(Signature.ofField(signature, Map.of())).toString()));
    for (var method : shape.methods()) {
      var types = Signature.ofMethod(method.signature(), Map.of());
      var result = types.get(types.size() - 1);
      var arguments = types.subList(0, types.size() - 1);
      if (arguments.size() <= MAX_ARGUMENTS
          && !isOfTheCompiler(method.name())
          && !result.name().equals("void")
          && !members.mayHaveSideEffects(JavaType.of(shape.name()), method.name(), arguments.size())
          && !members.isOpened(result)
          && effects.of(shape.name(), method.name(), method.descriptor()).isEmpty()) {
        var given = arguments.stream().map(NextSteps::simple).collect(Collectors.joining(", "));
        steps.put(
            from(shape, method.isStatic()) + method.name() + "(" + given + ")",
            members.unwrapped(result).toString());
      }
    }
    return steps;
  }

  /**
   * Returns what a profile writes before a member's name: {@code static(CLASS).} for a static
   * member, and otherwise a dot.
   */
  private static String from(ClassShape shape, boolean isStatic) {
    return isStatic ? "static(" + shape.name() + ")." : ".";
  }

  /**
   * Returns whether a method's name is that of a constructor or a static initializer, or has a
   * dollar sign, as compiler-generated names do.
   */
  private static boolean isOfTheCompiler(String method) {
    return method.startsWith("<") || method.contains("$");
  }

  private static String simple(JavaType type) {
    return type.toString().replaceAll("[\\w.]+[.$]", "");
  }
}
