package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.cli.classfile.ClassShape.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Where a server may start and stop, guessed from the names of its methods.
 *
 * @param starts places in its class, as a profile names them, the likeliest first
 * @param stops the same
 * @param startsAsynchronously whether the likeliest start returns a future, and the server is up
 *     when that completes
 */
public record LifeCycle(List<String> starts, List<String> stops, boolean startsAsynchronously) {

  /** Types that a method may declare when its result is a {@code CompletableFuture}. */
  private static final Set<String> FUTURES =
      Set.of("java.util.concurrent.Future", "java.util.concurrent.CompletionStage");

  /** Likely first. */
  public static final List<String> STARTS =
      List.of("start", "startup", "startServer", "boot", "launch", "serve", "run", "init", "open");

  /** {@code finishInitialization}, {@code onStarted}. */
  private static final Pattern MARK =
      Pattern.compile("(finish|complete|after|on|notify).*(Init|Start|Ready|Online|Up).*");

  private static final int MAX_MARKS = 3;

  private static final List<String> STOPS =
      List.of("stop", "shutdown", "stopServer", "close", "halt", "destroy", "terminate");

  /**
   * Searches the server's class, then its supertypes: a hook names the class that declares a
   * method.
   */
  public static LifeCycle of(ClassShape server, ClassFiles classes) {
    var starts = places(server, classes, STARTS);
    return new LifeCycle(
        starts,
        places(server, classes, STOPS),
        !starts.isEmpty() && isLater(starts.get(0), server, classes));
  }

  /** The same, with this method as the likeliest start. */
  public LifeCycle startingWith(String method) {
    var ordered = new ArrayList<>(starts);
    ordered.sort(Comparator.comparing(place -> !place.contains("." + method + "(")));
    return new LifeCycle(List.copyOf(ordered), stops, startsAsynchronously);
  }

  /**
   * Whether a place is the body of a thread, which returns only at the end. Its beginning is the
   * best that its name tells.
   */
  public static boolean isThreadBody(String place, ClassFiles classes) {
    return place.endsWith(".run()")
        && classes.isA(
            place.substring(0, place.length() - ".run()".length()), "java.lang.Runnable");
  }

  /** Methods that may run at the moment when a server is up, by their names. */
  public static List<String> marks(ClassShape server) {
    return server.methods().stream()
        .filter(method -> method.hasBody() && MARK.matcher(method.name()).matches())
        .map(ClassShape.Method::written)
        .sorted()
        .limit(MAX_MARKS)
        .toList();
  }

  /** Overloads count as one place, so each has to return a future. */
  private static boolean isLater(String start, ClassShape server, ClassFiles classes) {
    var method = start.substring(0, start.indexOf('('));
    return classes.withSupers(server.name()).stream()
        .flatMap(
            shape ->
                shape.methods().stream()
                    .filter(
                        each -> each.hasBody() && method.equals(shape.name() + "." + each.name())))
        .allMatch(each -> isFuture(each, classes));
  }

  /** Whether a method may return a {@code CompletableFuture}, by its declared type. */
  public static boolean isFuture(Method method, ClassFiles classes) {
    return FUTURES.contains(method.result())
        || classes.isA(method.result(), "java.util.concurrent.CompletableFuture");
  }

  private static List<String> places(ClassShape server, ClassFiles classes, List<String> names) {
    for (var shape : classes.withSupers(server.name())) {
      var places = classes.isJdk(shape.name()) ? List.<String>of() : places(shape, names);
      if (!places.isEmpty()) {
        return places;
      }
    }
    return List.of();
  }

  private static List<String> places(ClassShape declaring, List<String> names) {
    var places = new ArrayList<String>();
    for (var name : names) {
      var methods =
          declaring.methods().stream()
              .filter(method -> method.name().equals(name) && method.hasBody())
              .toList();
      if (methods.size() == 1) {
        places.add(declaring.name() + "." + methods.get(0).written());
      } else if (!methods.isEmpty()) {
        // One calls the other, and a program may call either.
        places.add(declaring.name() + "." + name + "(..)");
      }
    }
    return places;
  }
}
