package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.bytecode.MethodCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Finds the methods to hook for a server's stop, so that every way of stopping passes through one.
 * It avoids methods that close only a part, such as one connection, because a hook there would end
 * a running server's messages.
 */
final class StopSearch {

  private static final String VERBS = "stop|shutdown|close|halt|destroy|terminate|abort|dispose";

  private static final Pattern STOPS_THE_SERVER =
      Pattern.compile("(?i)(" + VERBS + ")(Server|Now|Async|Gracefully|Immediately|AndWait)?");

  /**
   * Matches the names of internal methods that do the actual stopping, such as {@code doStop} and
   * {@code stopInternal}.
   */
  private static final Pattern DOES_THE_WORK =
      Pattern.compile("(?i)(do|finalize|internal|service)?(" + VERBS + ")(Internal|Impl|0)?");

  /**
   * Matches the parameter types that say how to stop a server, such as a timeout. A stop method
   * with another first parameter may stop only one part.
   */
  private static final Pattern OPTION =
      Pattern.compile("boolean|int|long|java\\.time\\.Duration|java\\.lang\\.Throwable|.*Mode");

  private final ServerMethods methods;
  private final String start;

  StopSearch(ServerMethods methods, String start) {
    this.methods = methods;
    this.start = start;
  }

  /**
   * Returns the methods to hook for the server's stop, preferably a single one that all ways of
   * stopping pass through; empty if none is found.
   */
  List<MethodCode> stops() {
    var named =
        methods.all().stream()
            .filter(method -> STOPS_THE_SERVER.matcher(method.name().name()).matches())
            .filter(method -> !method.is(Opcodes.ACC_PRIVATE))
            .toList();
    var ways = named.stream().filter(StopSearch::takesOnlyOptions).toList();
    if (ways.isEmpty()) {
      // Some servers have only a stop method that takes a reason or a callback.
      return named.stream()
          .filter(method -> method.name().name().matches("(?i)stop|shutdown"))
          .limit(1)
          .toList();
    }
    var innermost = new ArrayList<>(ways);
    innermost.removeIf(this::isPartOfListening);
    for (var way : ways) {
      if (reachedFrom(way).stream().anyMatch(innermost::contains)) {
        innermost.remove(way);
      }
    }
    return innermost.size() <= 1
        ? innermost
        : sharedBy(innermost, ways).map(List::of).orElse(innermost);
  }

  /**
   * Returns whether a public method that opens a port, other than the server's start, always calls
   * this stop method, as a {@code bind} may to close the previous port. A hook there would signal a
   * stop while the server still runs.
   */
  private boolean isPartOfListening(MethodCode stop) {
    return methods.all().stream()
        .filter(method -> method.is(Opcodes.ACC_PUBLIC))
        .filter(method -> !method.name().name().equals(start))
        .filter(method -> methods.alwaysCalledBy(method).anyMatch(stop::equals))
        .filter(method -> methods.calledBy(method).noneMatch(it -> it.name().name().equals(start)))
        .anyMatch(methods.graph()::listens);
  }

  private static boolean takesOnlyOptions(MethodCode method) {
    var parameters = ServerMethods.parametersOf(method.name());
    return parameters.isEmpty() || OPTION.matcher(parameters.get(0)).matches();
  }

  /**
   * Returns an internal method such as {@code doStop} that every method in {@code innermost} always
   * calls, and that the server's class calls only while it stops.
   *
   * @param ways all methods that stop the server
   */
  private Optional<MethodCode> sharedBy(List<MethodCode> innermost, List<MethodCode> ways) {
    var stopping = new ArrayList<>(ways);
    ways.forEach(way -> stopping.addAll(reachedFrom(way)));
    var calledOtherwise =
        methods.all().stream()
            .filter(method -> !stopping.contains(method))
            .flatMap(methods::calledBy)
            .toList();
    return reachedFrom(innermost.get(0)).stream()
        .filter(method -> DOES_THE_WORK.matcher(method.name().name()).matches())
        .filter(method -> takesOnlyOptions(method) && !calledOtherwise.contains(method))
        .filter(method -> innermost.stream().allMatch(way -> reachedFrom(way).contains(method)))
        .findFirst();
  }

  /**
   * Returns the server's methods that a method calls unconditionally, directly or through other
   * methods, the nearest first.
   */
  private List<MethodCode> reachedFrom(MethodCode way) {
    var reached = new ArrayList<>(List.of(way));
    for (var i = 0; i < reached.size(); i++) {
      for (var called : methods.alwaysCalledBy(reached.get(i)).toList()) {
        if (!reached.contains(called)) {
          reached.add(called);
        }
      }
    }
    return reached.subList(1, reached.size());
  }
}
