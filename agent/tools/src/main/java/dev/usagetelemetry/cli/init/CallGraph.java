package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.bytecode.MethodCode;
import dev.usagetelemetry.bytecode.MethodName;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells what a method does by following its calls through the server's class files. Calls into the
 * JDK are not followed, so neither is the code that a method hands to another thread.
 */
final class CallGraph {

  /** Deep enough for a server that opens its port through a framework. */
  private static final int MAX_DEPTH = 7;

  /** A type with more implementations is so general that they tell nothing about one call. */
  private static final int MAX_IMPLEMENTATIONS = 8;

  private final ClassFiles classes;

  CallGraph(ClassFiles classes) {
    this.classes = classes;
  }

  /** Whether a method opens a port on which clients can reach the server. */
  boolean listens(MethodCode method) {
    return reaches(method, CallGraph::opensPort, MAX_DEPTH);
  }

  /** Whether a method, or one that it calls directly, starts a thread or another service. */
  boolean startsSomething(MethodCode method) {
    return reaches(method, call -> call.name().equals("start"), 2);
  }

  /** Whether a method waits for clients itself, and so returns only when the server stops. */
  boolean acceptsClients(MethodCode method) {
    // A channel often accepts without waiting, so it counts only in a method that is named for it.
    var sockets =
        isNamed(method.name(), "serve|run|listen")
            ? "javax?\\..*\\.(SSL)?ServerSocket(Channel)?"
            : "javax?\\..*ServerSocket";
    return reaches(
        method, call -> isNamed(call, "accept") && call.className().matches(sockets), MAX_DEPTH);
  }

  private static boolean opensPort(MethodName call) {
    var type = call.className();
    if (type.matches("javax?\\..*ServerSocket.*")) {
      return isNamed(call, "bind|createServerSocket")
          || (call.isConstructor() && !call.parameters().equals("()"));
    }
    // Netty's ServerBootstrap and MINA's IoAcceptor open the port on a thread of their own.
    return (isNamed(call, "bind") && type.matches(".*(ServerBootstrap|Acceptor|Datagram\\w+)"))
        || (isNamed(call, "start") && type.startsWith("com.sun.net.httpserver."));
  }

  private static boolean isNamed(MethodName call, String names) {
    return call.name().matches(names);
  }

  private boolean reaches(MethodCode start, Predicate<MethodName> isSought, int maxDepth) {
    var seen = new HashSet<MethodName>();
    var level = List.of(start);
    for (var depth = 0; depth < maxDepth && !level.isEmpty(); depth++) {
      var calls = level.stream().flatMap(each -> each.calls().stream()).filter(seen::add).toList();
      if (calls.stream().anyMatch(isSought)) {
        return true;
      }
      level = calls.stream().flatMap(this::targetsOf).toList();
    }
    return false;
  }

  /** The method that a call runs, or the implementations of an abstract one. */
  Stream<MethodCode> targetsOf(MethodName call) {
    if (classes.classFile(call.className()).isEmpty()) {
      return Stream.empty();
    }
    var inherited = resolve(call.className(), call);
    if (inherited.isPresent()) {
      return inherited.stream();
    }
    var implementations =
        classes.subtypesOf(call.className()).stream()
            .sorted()
            .flatMap(subtype -> resolve(subtype, call).stream())
            .distinct()
            .toList();
    return implementations.size() > MAX_IMPLEMENTATIONS ? Stream.empty() : implementations.stream();
  }

  /** The body that an object of this class runs for a call. */
  Optional<MethodCode> resolve(String className, MethodName call) {
    return methodsOf(className).filter(each -> hasSameSignature(each.name(), call)).findFirst();
  }

  /** The methods with a body that a class declares or inherits, nearest first; none of the JDK. */
  Stream<MethodCode> methodsOf(String className) {
    return classes.withSupers(className).stream()
        .filter(shape -> classes.classFile(shape.name()).isPresent())
        .flatMap(shape -> classes.code(shape.name()).stream())
        .flatMap(code -> code.methods().stream())
        .filter(MethodCode::hasBody);
  }

  static boolean hasSameSignature(MethodName one, MethodName other) {
    return one.name().equals(other.name()) && one.descriptor().equals(other.descriptor());
  }
}
