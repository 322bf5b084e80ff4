package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.bytecode.MethodCode;
import dev.usagetelemetry.bytecode.MethodName;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * The declared and inherited methods of a server's class, which {@code init} searches for the
 * server's start and stop.
 */
final class ServerMethods {

  private final ClassShape server;
  private final ClassFiles classes;
  private final CallGraph graph;
  private final List<MethodCode> methods;

  ServerMethods(ClassShape server, ClassFiles classes) {
    this.server = server;
    this.classes = classes;
    this.graph = new CallGraph(classes);
    var signatures = new HashSet<String>();
    this.methods =
        graph
            .methodsOf(server.name())
            .filter(method -> !method.is(Opcodes.ACC_SYNTHETIC) && !isInitializer(method))
            .filter(method -> signatures.add(method.name().name() + method.name().parameters()))
            .toList();
  }

  private static boolean isInitializer(MethodCode method) {
    return method.name().name().startsWith("<");
  }

  ClassShape server() {
    return server;
  }

  CallGraph graph() {
    return graph;
  }

  /**
   * Returns the methods of the server's class, then those inherited from outside the JDK. It omits
   * constructors and abstract, overridden and synthetic methods.
   */
  List<MethodCode> all() {
    return methods;
  }

  List<MethodCode> constructors() {
    return classes.code(server.name()).stream()
        .flatMap(code -> code.methods().stream())
        .filter(method -> method.name().isConstructor())
        .toList();
  }

  /** Returns the server's methods that {@code caller} may call directly on its own class. */
  Stream<MethodCode> calledBy(MethodCode caller) {
    return ownAmong(caller.calls(), caller);
  }

  /**
   * Returns the server's methods that {@code caller} calls directly and unconditionally on its own
   * class.
   */
  Stream<MethodCode> alwaysCalledBy(MethodCode caller) {
    return ownAmong(caller.certainCalls(), caller);
  }

  private Stream<MethodCode> ownAmong(List<MethodName> calls, MethodCode caller) {
    return calls.stream()
        .filter(call -> call.owner().equals(caller.name().owner()))
        .flatMap(
            call -> methods.stream().filter(each -> CallGraph.hasSameSignature(each.name(), call)));
  }

  List<MethodCode> overloadsOf(MethodCode method) {
    var name = method.name();
    return methods.stream()
        .filter(each -> each.name().owner().equals(name.owner()))
        .filter(each -> each.name().name().equals(name.name()))
        .toList();
  }

  /**
   * Returns whether the server inherits a method from a type that unrelated classes extend too,
   * such as a framework's base class. A hook there would fire for all of them.
   */
  boolean isShared(MethodCode method) {
    return classes.subtypesOf(method.name().className()).stream()
        .anyMatch(
            other -> !classes.isA(other, server.name()) && !classes.isA(server.name(), other));
  }

  /** Returns a method as a profile's hook names it, such as {@code a.Server.stop(int)}. */
  static String place(MethodCode method) {
    var name = method.name();
    return parametersOf(name).stream()
        .collect(Collectors.joining(", ", name.className() + "." + name.name() + "(", ")"));
  }

  static List<String> parametersOf(MethodName method) {
    return Stream.of(Type.getArgumentTypes(method.descriptor())).map(Type::getClassName).toList();
  }

  static String resultOf(MethodCode method) {
    return Type.getReturnType(method.name().descriptor()).getClassName();
  }
}
