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
 * @param named the class that the user has named
 * @param starter the methods of the class that has the start method
 * @param starts the possible start methods, the most likely first; empty if a constructor starts
 *     the server
 * @param server the class of the server object
 * @param isReturned whether the start method returns that object
 */
record ServerStart(
    ClassShape named,
    ServerMethods starter,
    List<Candidate> starts,
    ClassShape server,
    boolean isReturned) {

  /**
   * Guesses how the server starts, from the named class or the calls of its {@code main}; empty if
   * nothing looks like a start.
   */
  static Optional<ServerStart> of(ClassShape named, ClassFiles classes) {
    var own = inClass(named, classes);
    if (own.filter(ServerStart::isClearlyItsOwn).isPresent()) {
      return own;
    }
    var called = MainMethod.startCalledBy(named, classes);
    var isOwnMethod = own.filter(start -> !start.isConstruction()).isPresent();
    return called
        .filter(start -> !isOwnMethod || (start.isAtLeast(Evidence.LISTENS) && start.hasObject()))
        .or(() -> own);
  }

  /**
   * Guesses which method or constructor of this class starts the server, without following its
   * {@code main}; empty if none seems to.
   */
  static Optional<ServerStart> inClass(ClassShape shape, ClassFiles classes) {
    var methods = new ServerMethods(shape, classes);
    var search = new StartSearch(methods);
    var starts = search.candidates();
    var isWeak = starts.isEmpty() || starts.get(0).evidence().compareTo(Evidence.LISTENS) >= 0;
    if (isWeak && search.constructorListens()) {
      return Optional.of(new ServerStart(shape, methods, List.of(), shape, false));
    } else if (!starts.isEmpty()) {
      var isStatic = starts.get(0).method().is(Opcodes.ACC_STATIC);
      var returned =
          isStatic ? resultOf(starts.get(0).method(), classes) : Optional.<ClassShape>empty();
      return Optional.of(
          new ServerStart(shape, methods, starts, returned.orElse(shape), returned.isPresent()));
    }
    // Without a start method, the constructor counts as the start if it starts something or the
    // class has a stop method.
    var isServer =
        !shape.isInterface()
            && (search.constructorStartsSomething()
                || !new StopSearch(methods, "<init>").stops().isEmpty());
    return isServer
        ? Optional.of(new ServerStart(shape, methods, List.of(), shape, false))
        : Optional.empty();
  }

  /**
   * Returns a method's return type, replacing an interface with its implementation if it has only
   * one. Empty for void, primitives, arrays, JDK classes and futures, which cannot be the server.
   */
  static Optional<ClassShape> resultOf(MethodCode method, ClassFiles classes) {
    var result = ServerMethods.resultOf(method);
    return classes.classFile(result).isEmpty() || classes.isA(result, "java.util.concurrent.Future")
        ? Optional.empty()
        : classes.find(result).map(shape -> Product.onlyImplementationOf(shape, classes));
  }

  /**
   * Returns whether the start method has a usual name such as {@code start}, and is called on a
   * server object or returns one. A vaguer name is not enough, because a mere launcher also has
   * methods such as {@code run}.
   */
  private boolean isClearlyItsOwn() {
    return isAtLeast(Evidence.USUAL_NAME) && hasObject();
  }

  private boolean hasObject() {
    return isReturned || !starts.get(0).method().is(Opcodes.ACC_STATIC);
  }

  private boolean isAtLeast(Evidence evidence) {
    return !isConstruction() && starts.get(0).evidence().compareTo(evidence) <= 0;
  }

  boolean isElsewhere() {
    return !named.name().equals(starter.server().name());
  }

  /**
   * Returns this guess and then its fallbacks, each of which drops one more candidate start method
   * from the front. There are no fallbacks if the start method returns the server.
   */
  Stream<ServerStart> withEachCandidateFirst() {
    return IntStream.range(0, isReturned ? 1 : Math.max(starts.size(), 1))
        .mapToObj(first -> starts.subList(first, starts.size()))
        .map(rest -> new ServerStart(named, starter, rest, server, isReturned));
  }

  String methodName() {
    return isConstruction() ? "<init>" : starts.get(0).method().name().name();
  }

  boolean isConstruction() {
    return starts.isEmpty();
  }
}
