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
 * Finds out what a method does, such as opening a port, by following its calls through the server's
 * class files. It does not follow calls into the JDK, so it misses code that runs on another
 * thread.
 */
final class CallGraph {

  /**
   * The number of nested calls to follow, enough for a server that opens its port through a
   * framework.
   */
  private static final int MAX_DEPTH = 7;

  /**
   * A call of an abstract method with more implementations than this is not followed, because most
   * would be irrelevant.
   */
  private static final int MAX_IMPLEMENTATIONS = 8;

  private final ClassFiles classes;

  CallGraph(ClassFiles classes) {
    this.classes = classes;
  }

  /** Returns whether a method seems to open a listening port, directly or through its calls. */
  boolean listens(MethodCode method) {
    return reaches(method, CallGraph::opensPort, MAX_DEPTH);
  }

  /**
   * Returns whether a method, or a method that it calls directly, calls any method named {@code
   * start}.
   */
  boolean startsSomething(MethodCode method) {
    return reaches(method, call -> call.name().equals("start"), 2);
  }

  /**
   * Returns whether a method, directly or through its calls, calls {@code accept} on a server
   * socket. Such a method probably returns only when the server stops.
   */
  boolean acceptsClients(MethodCode method) {
    // A channel's accept() is often non-blocking, so it counts only in a method named serve, run or
    // listen.
    var sockets =
        isNamed(method.name(), "serve|run|listen")
            ? "javax?\\..*\\.(SSL)?ServerSocket(Channel)?"
            : "javax?\\..*ServerSocket";
    return reaches(
        method, call -> isNamed(call, "accept") && call.className().matches(sockets), MAX_DEPTH);
  }

  /** Returns whether a method may keep its thread until the server stops. */
  boolean mayWait(MethodCode method) {
    var waiting =
        "join|a?wait.*|sleep|park|take|acquire|accept|select|receive|read|(read|next)Line";
    return reaches(method, call -> isNamed(call, waiting), 3);
  }

  private static boolean opensPort(MethodName call) {
    var type = call.className();
    if (type.matches("javax?\\..*ServerSocket.*")) {
      return isNamed(call, "bind|createServerSocket")
          || (call.isConstructor() && !call.parameters().equals("()"));
    }
    // Netty and MINA open the port on a thread of their own, which we cannot follow, so their
    // bind() counts.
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

  /**
   * Returns the method that a call names, or the implementations of an abstract one. Empty for a
   * call on a JDK class, or if there are too many implementations.
   */
  private Stream<MethodCode> targetsOf(MethodName call) {
    if (!classes.has(call.className())) {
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

  /**
   * Returns the method that runs if this call is made on an object of the named class; empty if it
   * is abstract or belongs to the JDK.
   */
  private Optional<MethodCode> resolve(String className, MethodName call) {
    return methodsOf(className).filter(each -> hasSameSignature(each.name(), call)).findFirst();
  }

  /**
   * Returns the methods with a body of a class and then of its supertypes, except those of the JDK.
   */
  Stream<MethodCode> methodsOf(String className) {
    return classes.withSupers(className).stream()
        .filter(shape -> classes.has(shape.name()))
        .flatMap(shape -> classes.code(shape.name()).stream())
        .flatMap(code -> code.methods().stream())
        .filter(MethodCode::hasBody);
  }

  static boolean hasSameSignature(MethodName one, MethodName other) {
    return one.name().equals(other.name()) && one.descriptor().equals(other.descriptor());
  }
}
