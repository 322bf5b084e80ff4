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

/** The methods that an object of a server's class has, whether declared or inherited. */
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

  /** The nearest class first, without overridden methods and without those that compilers add. */
  List<MethodCode> all() {
    return methods;
  }

  List<MethodCode> constructors() {
    return classes.code(server.name()).stream()
        .flatMap(code -> code.methods().stream())
        .filter(method -> method.name().isConstructor())
        .toList();
  }

  /** The methods of the same object that a method may call directly. */
  Stream<MethodCode> calledBy(MethodCode caller) {
    return ownAmong(caller.calls(), caller);
  }

  /** The methods of the same object that a method calls directly in every run. */
  Stream<MethodCode> alwaysCalledBy(MethodCode caller) {
    return ownAmong(caller.certainCalls(), caller);
  }

  private Stream<MethodCode> ownAmong(List<MethodName> calls, MethodCode caller) {
    return calls.stream()
        .filter(call -> call.owner().equals(caller.name().owner()))
        .flatMap(
            call -> methods.stream().filter(each -> CallGraph.hasSameSignature(each.name(), call)));
  }

  /** The methods of the same name in the same class, including this one. */
  List<MethodCode> overloadsOf(MethodCode method) {
    var name = method.name();
    return methods.stream()
        .filter(each -> each.name().owner().equals(name.owner()))
        .filter(each -> each.name().name().equals(name.name()))
        .toList();
  }

  /**
   * Whether a method is inherited from a class that other kinds of objects extend too, such as a
   * framework's base class of all components. A hook there fires for all of them.
   */
  boolean isShared(MethodCode method) {
    return classes.subtypesOf(method.name().className()).stream()
        .anyMatch(
            other -> !classes.isA(other, server.name()) && !classes.isA(server.name(), other));
  }

  /** A method as a hook names it: {@code a.Server.stop(int)}. */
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
