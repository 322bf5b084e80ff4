package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.ClassShape.Method;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition.Kind;
import dev.usagetelemetry.profile.JdkReaders;
import dev.usagetelemetry.profile.NearestKey;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a hook never fires in one version of the server, and suggests what to hook or
 * capture instead.
 */
final class MissingHook {

  private static final int MAX_LISTED = 12;
  private static final String ACCESSOR = "(get|set|is)[A-Z].*|toString|hashCode|equals";

  private final Hook hook;
  private final HookedMethods hooked;
  private final ClassFiles classes;

  MissingHook(Hook hook, HookedMethods hooked, ClassFiles classes) {
    this.hook = hook;
    this.hooked = hooked;
    this.classes = classes;
  }

  String why() {
    var shape = classes.find(hook.className());
    if (shape.isEmpty()) {
      return "there is no class " + hook.className() + classes.suggestName(hook.className());
    }
    var fitting = hooked.matchingMethods(hook).toList();
    if (!fitting.isEmpty()) {
      return whyNothingIsTaken(fitting);
    }
    var sameName =
        shape.get().methods().stream().filter(each -> each.name().equals(hook.method())).toList();
    if (sameName.stream().anyMatch(each -> HookedMethods.fits(hook, each))) {
      return "that method is abstract and has no body: hook the class that implements it"
          + implementer();
    } else if (!sameName.isEmpty()) {
      return "the class has " + String.join(", ", sameName.stream().map(Method::written).toList());
    }
    return whyTheNameIsMissing(shape.get());
  }

  private String whyNothingIsTaken(List<Method> fitting) {
    var never =
        fitting.stream()
            .map(method -> hooked.whyNever(hook, method))
            .filter(Objects::nonNull)
            .findFirst();
    if (hook.valueToCapture().isReturn()
        && fitting.stream()
            .allMatch(method -> hooked.value(hook, hook.valueToCapture(), method).isEmpty())) {
      return "that method returns nothing: take this, or an argument";
    } else if (never.isPresent()) {
      return never.get();
    } else if (hook.valueToCapture().isClass() && !hook.countsUses()) {
      return "only \"keep\": \"count\" takes a class: take the object, and read simpleName() of it";
    } else if (hook.valueToCapture().argument() == Hook.Taken.THIS
        && fitting.stream().allMatch(Method::isStatic)) {
      return "that method is static, and has no this: take an argument";
    } else if (hook.effect() == Hook.Effect.ADD) {
      return "it has no long or int there to add";
    } else if (!hook.valueToCapture().withoutClass().fields().isEmpty()) {
      return "the value that it takes has no " + hook.valueToCapture().withoutClass().fields();
    } else if (hook.condition() != null && hook.condition().kind() == Kind.COMPLETED) {
      return "that method does not return a CompletableFuture";
    }
    return "the class has " + String.join(", ", fitting.stream().map(Method::written).toList());
  }

  private String whyTheNameIsMissing(ClassShape shape) {
    for (var above : classes.withSupers(hook.className())) {
      if (above.methods().stream().anyMatch(each -> HookedMethods.fits(hook, each))) {
        return JdkReaders.isJdk(above.name())
            ? "the class inherits that method from the JDK: hook one that it declares itself"
            : above.name() + " declares that method: use that class";
      }
    }
    var names = shape.methods().stream().map(Method::name).distinct().toList();
    @Nullable String near = NearestKey.find(hook.method(), names);
    return "the class has no method "
        + hook.method()
        + (near == null ? someMethodsOf(shape) : " (did you mean " + near + "?)");
  }

  /** Lists methods that a hook can name. Accessors come last, since they rarely show an event. */
  private static String someMethodsOf(ClassShape shape) {
    var names =
        shape.methods().stream()
            .filter(method -> method.hasBody() && !method.name().matches(".*[<$].*"))
            .sorted(
                Comparator.comparing((Method method) -> method.name().matches(ACCESSOR))
                    .thenComparing(method -> !method.isPublic()))
            .map(Method::name)
            .distinct()
            .toList();
    var more = names.size() > MAX_LISTED ? " and " + (names.size() - MAX_LISTED) + " more" : "";
    return names.isEmpty()
        ? ""
        : names.stream()
            .limit(MAX_LISTED)
            .collect(Collectors.joining(", ", " (it has ", more + ")"));
  }

  private String implementer() {
    return classes.subtypesOf(hook.className()).stream()
        .filter(name ->
            classes.find(name).stream()
                .flatMap(shape -> shape.methods().stream())
                .anyMatch(method -> HookedMethods.fits(hook, method) && method.hasBody()))
        .sorted()
        .findFirst()
        .map(name -> ", such as " + name)
        .orElse("");
  }
}
