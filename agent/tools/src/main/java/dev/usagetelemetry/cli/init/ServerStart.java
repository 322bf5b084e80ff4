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
 * Describes how {@code init} thinks that a server starts: through a method of the class that the
 * user has named, through a method of another class that its {@code main} calls, or through a
 * constructor.
 *
 * @param named the class that the user has named
 * @param starter the methods of the class that has the start method
 * @param starts the candidates for the start method, the most likely one first. It is empty if a
 *     constructor starts the server.
 * @param server the class of the object to capture
 * @param isReturned whether the start method returns that object, instead of being called on it
 */
record ServerStart(
    ClassShape named,
    ServerMethods starter,
    List<Candidate> starts,
    ClassShape server,
    boolean isReturned) {

  /**
   * Finds the start in the named class, or among the calls of its {@code main}. It is empty if no
   * method or constructor looks like a start.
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
   * Finds the start among the methods and constructors of this class, without following its {@code
   * main}.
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
    // A class with a stop method but no start method is probably started by its constructor.
    var isServer =
        !shape.isInterface()
            && (search.constructorStartsSomething()
                || !new StopSearch(methods, "<init>").stops().isEmpty());
    return isServer
        ? Optional.of(new ServerStart(shape, methods, List.of(), shape, false))
        : Optional.empty();
  }

  /**
   * Returns the class of the object that a method returns. It is empty for a JDK class or a future,
   * which cannot be the server.
   */
  static Optional<ClassShape> resultOf(MethodCode method, ClassFiles classes) {
    var result = ServerMethods.resultOf(method);
    return classes.classFile(result).isEmpty() || classes.isA(result, "java.util.concurrent.Future")
        ? Optional.empty()
        : classes.find(result).map(shape -> Product.onlyImplementationOf(shape, classes));
  }

  /**
   * Returns whether the start method is called {@code start}, {@code startup} or {@code
   * startServer}, and has a server object to capture. A vaguer name is not enough, because a mere
   * launcher also has methods such as {@code run}.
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

  /** Returns whether the start method is in another class than the one that the user has named. */
  boolean isElsewhere() {
    return !named.name().equals(starter.server().name());
  }

  /**
   * Returns this guess, followed by copies that lack the first one, two, ... candidate start
   * methods, to try in turn. There are no copies if the start method returns the server.
   */
  Stream<ServerStart> withEachCandidateFirst() {
    return IntStream.range(0, isReturned ? 1 : Math.max(starts.size(), 1))
        .mapToObj(first -> starts.subList(first, starts.size()))
        .map(rest -> new ServerStart(named, starter, rest, server, isReturned));
  }

  /** Returns the name of the most likely start method, or {@code <init>} for a constructor. */
  String methodName() {
    return isConstruction() ? "<init>" : starts.get(0).method().name().name();
  }

  boolean isConstruction() {
    return starts.isEmpty();
  }
}
