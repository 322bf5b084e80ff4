package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.bytecode.MethodCode;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.init.StartSearch.Candidate;
import dev.usagetelemetry.cli.init.StartSearch.Evidence;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * The guess of {@code init} at how a server starts.
 *
 * @param starter the methods of the class that has the start method
 * @param starts the possible start methods, the most likely first; empty if a constructor starts
 *     the server
 * @param server the class of the server object
 * @param isReturned whether the start method returns that object
 */
record ServerStart(
    ServerMethods starter, List<Candidate> starts, ClassShape server, boolean isReturned) {

  /** Guesses which method or constructor of this class starts the server, if any. */
  static Optional<ServerStart> of(ClassShape shape, ClassFiles classes) {
    var methods = new ServerMethods(shape, classes);
    var search = new StartSearch(methods);
    var starts = search.candidates();
    var isWeak = starts.isEmpty() || starts.get(0).evidence().compareTo(Evidence.LISTENS) >= 0;
    if (isWeak && search.constructorListens()) {
      return Optional.of(new ServerStart(methods, List.of(), shape, false));
    } else if (!starts.isEmpty()) {
      var isStatic = starts.get(0).method().is(Opcodes.ACC_STATIC);
      var returned =
          isStatic ? resultOf(starts.get(0).method(), classes) : Optional.<ClassShape>empty();
      return Optional.of(
          new ServerStart(methods, starts, returned.orElse(shape), returned.isPresent()));
    }
    // Without a start method, the constructor counts as the start if it starts something or the
    // class has a stop method.
    var isServer =
        !shape.isInterface()
            && (search.constructorStartsSomething()
                || !new StopSearch(methods, "<init>").stops().isEmpty());
    return isServer
        ? Optional.of(new ServerStart(methods, List.of(), shape, false))
        : Optional.empty();
  }

  /**
   * Returns a method's return type, replacing an interface with its implementation if it has only
   * one. Empty for void, primitives, arrays, JDK classes and futures, which cannot be the server.
   */
  private static Optional<ClassShape> resultOf(MethodCode method, ClassFiles classes) {
    var result = ServerMethods.resultOf(method);
    return !classes.has(result) || classes.isA(result, "java.util.concurrent.Future")
        ? Optional.empty()
        : classes.find(result).map(shape -> Product.onlyImplementationOf(shape, classes));
  }

  /**
   * Returns whether the class evidently is a server. It needs an instance method that is named
   * {@code start} or opens a port, which a mere launcher lacks.
   */
  boolean isClearlyItsOwn() {
    return !isConstruction()
        && starts.get(0).evidence().compareTo(Evidence.LISTENS_WITH_VAGUE_NAME) <= 0
        && !starts.get(0).method().is(Opcodes.ACC_STATIC);
  }

  /** Returns whether the start method seems to return once the server is up. */
  boolean returns() {
    return starts.get(0).evidence() != Evidence.LISTENS_WITH_VAGUE_NAME
        && !starter.graph().mayWait(starts.get(0).method());
  }

  /** Returns whether {@code main} calls the start method, and that method does not seem to wait. */
  boolean returnsToMain() {
    var start = starts.get(0).method();
    return returns()
        && starter.all().stream()
            .filter(method -> method.name().name().equals("main"))
            .flatMap(starter::calledBy)
            .anyMatch(starter.overloadsOf(start)::contains);
  }

  /**
   * Returns this guess and then its fallbacks, each of which drops one more candidate start method
   * from the front. There are no fallbacks if the start method returns the server.
   */
  Stream<ServerStart> withEachCandidateFirst() {
    return IntStream.range(0, isReturned ? 1 : Math.max(starts.size(), 1))
        .mapToObj(first -> starts.subList(first, starts.size()))
        .map(rest -> new ServerStart(starter, rest, server, isReturned));
  }

  String methodName() {
    return isConstruction() ? "<init>" : starts.get(0).method().name().name();
  }

  boolean isConstruction() {
    return starts.isEmpty();
  }
}
