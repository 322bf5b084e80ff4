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
 * How a program begins to serve: through a method of the class that the user has named, or of
 * another class that its {@code main} starts.
 *
 * @param named the class that the user has named
 * @param starter the methods of the class that has the start method
 * @param starts the methods that may start the server, the likeliest first; empty if the
 *     constructor does
 * @param server the class of the object to capture: the starter's, or the one that its start method
 *     returns
 * @param isReturned whether the start method returns that object
 */
record ServerStart(
    ClassShape named,
    ServerMethods starter,
    List<Candidate> starts,
    ClassShape server,
    boolean isReturned) {

  /** Finds the start; empty if neither a method nor the constructor looks like one. */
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

  /** The start that a class declares or inherits, without a look at its {@code main}. */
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
    // What can be stopped has been started.
    var isServer =
        !shape.isInterface()
            && (search.constructorStartsSomething()
                || !new StopSearch(methods, "<init>").stops().isEmpty());
    return isServer
        ? Optional.of(new ServerStart(shape, methods, List.of(), shape, false))
        : Optional.empty();
  }

  /** The class of the object that a method returns, unless that is the JDK's or a future. */
  static Optional<ClassShape> resultOf(MethodCode method, ClassFiles classes) {
    var result = ServerMethods.resultOf(method);
    return classes.classFile(result).isEmpty() || classes.isA(result, "java.util.concurrent.Future")
        ? Optional.empty()
        : classes.find(result).map(shape -> Product.onlyImplementationOf(shape, classes));
  }

  /** A launcher has methods such as {@code run} too, but the server is another object. */
  private boolean isClearlyItsOwn() {
    return isAtLeast(Evidence.USUAL_NAME) && hasObject();
  }

  private boolean hasObject() {
    return isReturned || !starts.get(0).method().is(Opcodes.ACC_STATIC);
  }

  private boolean isAtLeast(Evidence evidence) {
    return !isConstruction() && starts.get(0).evidence().compareTo(evidence) <= 0;
  }

  /** Whether another class than the named one starts the server. */
  boolean isElsewhere() {
    return !named.name().equals(starter.server().name());
  }

  /** This start, and then the same without its likeliest method, and so on. */
  Stream<ServerStart> withEachCandidateFirst() {
    return IntStream.range(0, isReturned ? 1 : Math.max(starts.size(), 1))
        .mapToObj(first -> starts.subList(first, starts.size()))
        .map(rest -> new ServerStart(named, starter, rest, server, isReturned));
  }

  /** The name of the likeliest start method, or of a constructor. */
  String methodName() {
    return isConstruction() ? "<init>" : starts.get(0).method().name().name();
  }

  /** Whether no method starts the server, but its constructor. */
  boolean isConstruction() {
    return starts.isEmpty();
  }
}
