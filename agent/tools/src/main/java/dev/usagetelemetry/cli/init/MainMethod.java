package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.bytecode.MethodCode;
import dev.usagetelemetry.bytecode.MethodName;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.init.StartSearch.Candidate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.Opcodes;

/** Follows a launcher's {@code main} method to the server object that it starts. */
final class MainMethod {

  /**
   * The number of nested calls to follow from {@code main}, since launchers often go through a few
   * helper methods.
   */
  private static final int MAX_DEPTH = 4;

  private MainMethod() {}

  /**
   * Returns the call into another class by which {@code main} most likely starts the server; empty
   * if there is none.
   */
  static Optional<ServerStart> startCalledBy(ClassShape launcher, ClassFiles classes) {
    var graph = new CallGraph(classes);
    return calls(launcher, classes).stream()
        .filter(call -> StartSearch.hasNameOfAStart(call.name()))
        .filter(call -> !call.className().equals(launcher.name()))
        .flatMap(call -> startOf(call, launcher, classes).stream())
        .min(
            Comparator.comparing((ServerStart start) -> !graph.listens(likeliest(start).method()))
                .thenComparing(start -> likeliest(start).evidence()));
  }

  /**
   * Returns the classes whose methods {@code main} calls directly or indirectly, the nearest first.
   */
  static Stream<String> classesUsedBy(ClassShape launcher, ClassFiles classes) {
    return calls(launcher, classes).stream().map(MethodName::className).distinct();
  }

  private static Candidate likeliest(ServerStart start) {
    return start.starts().get(0);
  }

  private static List<MethodName> calls(ClassShape launcher, ClassFiles classes) {
    var graph = new CallGraph(classes);
    var product = new Product(launcher.name(), classes);
    var calls = new LinkedHashSet<MethodName>();
    var level = graph.methodsOf(launcher.name()).filter(each -> isMain(each, launcher)).toList();
    for (var depth = 0; depth < MAX_DEPTH; depth++) {
      var called = level.stream().flatMap(each -> each.calls().stream()).filter(calls::add);
      level =
          called.toList().stream()
              .filter(call -> product.has(call.className()))
              // Do not look inside another class's start(): the calls there start subsystems, not
              // the server.
              .filter(call -> call.className().equals(launcher.name()) || !isUsualStart(call))
              .flatMap(graph::targetsOf)
              .toList();
    }
    return List.copyOf(calls);
  }

  private static boolean isMain(MethodCode method, ClassShape launcher) {
    return method.name().name().equals("main") && method.name().className().equals(launcher.name());
  }

  private static boolean isUsualStart(MethodName call) {
    return call.name().matches("(?i)start(up|server)?");
  }

  private static Optional<ServerStart> startOf(
      MethodName call, ClassShape launcher, ClassFiles classes) {
    if (classes.classFile(call.className()).isEmpty()) {
      return Optional.empty();
    }
    var starter =
        Product.onlyImplementationOf(classes.find(call.className()).orElseThrow(), classes);
    var methods = new ServerMethods(starter, classes);
    var starts = new ArrayList<>(new StartSearch(methods).candidates());
    starts.sort(Comparator.comparing(each -> !each.method().name().name().equals(call.name())));
    if (starts.isEmpty() || !starts.get(0).method().name().name().equals(call.name())) {
      return Optional.empty();
    }
    var method = starts.get(0).method();
    var returned =
        ServerStart.resultOf(method, classes)
            .filter(
                type -> method.is(Opcodes.ACC_STATIC) || !classes.isA(starter.name(), type.name()));
    return Optional.of(
        new ServerStart(launcher, methods, starts, returned.orElse(starter), returned.isPresent()));
  }
}
