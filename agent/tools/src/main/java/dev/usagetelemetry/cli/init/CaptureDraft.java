package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.bytecode.MethodCode;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.init.StartSearch.Evidence;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Writes the {@code capture} part of the profile that {@code init} drafts: the hooks for the
 * server's start and stop.
 */
final class CaptureDraft {

  static final String STARTED = ", \"means\": \"started\"";

  private static final int MAX_SUGGESTIONS = 3;

  private final ServerStart start;
  private final ServerMethods starter;
  private final ClassFiles classes;

  CaptureDraft(ServerStart start, ClassFiles classes) {
    this.start = start;
    this.starter = start.starter();
    this.classes = classes;
  }

  /** Returns the JSON of one capture. {@code moreKeys} is empty, or begins with a comma. */
  static String of(String name, Collection<String> places, String moreKeys) {
    var quoted = "\"" + String.join("\", \"", places) + "\"";
    var on = places.size() == 1 ? quoted : "[" + quoted + "]";
    return "\"%s\": { \"on\": %s%s }".formatted(name, on, moreKeys);
  }

  /** Captures a class's one object. Without {@code after}, any user of the class would report. */
  static String settled(String name, String className, boolean needsMain) {
    var keys = ", \"keep\": \"settled\"" + (needsMain ? ", \"after\": \"main\"" : "");
    return of(name, List.of("construction of " + className + "(..)"), keys);
  }

  /** Returns the JSON for the server's start, and for its stop if {@code check} accepts that. */
  String startAndStop() {
    return stop()
        .map(stop -> start() + ",\n" + stop)
        .filter(both -> new DraftCheck(both, classes).acceptsCaptures())
        .orElseGet(this::start);
  }

  /**
   * Returns the JSON of the profile's hook for the server's start, preceded by any hooks that it
   * depends on.
   */
  String start() {
    var text = new StringBuilder();
    var keys = new StringBuilder(start.isReturned() ? ", \"take\": \"return\"" : "");
    if (start.isConstruction()) {
      return "// no method starts it: is the server up once its constructor returns?\n"
          + of(
              "server",
              List.of("construction of " + start.server().name() + "(..)"),
              keys + STARTED);
    }
    var method = start.starts().get(0).method();
    if (returnsFuture(method)) {
      keys.insert(0, ", \"if\": \"return completes\"");
    } else if (needsInstances(method)) {
      text.append(
          """
          // other classes inherit the same start method, so it counts only for these objects
          "instances": { "on": "construction of %s(..)", "keep": "all" },
          """
              .formatted(starter.server().name()));
      keys.insert(0, ", \"if\": \"this = instances\"");
    }
    return text + startAt(method, keys);
  }

  private String startAt(MethodCode method, CharSequence keys) {
    var places =
        start.starts().stream()
            // A method whose only evidence is that it opens a port is not suggested as an
            // alternative.
            .filter(each -> each.method().equals(method) || each.evidence() != Evidence.LISTENS)
            .map(each -> withOverloads(each.method()))
            .distinct()
            .limit(1 + MAX_SUGGESTIONS)
            .toList();
    var point = "exit of ";
    String comment;
    if (returnsFuture(method)) {
      comment = "// it returns a future, and the server is up when that completes\n";
    } else if (!start.isReturned() && returnsAtTheEnd(method)) {
      point = "entry of ";
      comment = "// this method returns only at the end: prefer one that runs once it is up\n";
    } else {
      comment =
          "// the server is up once this returns; if that is only at the end, use \"entry of\"\n";
    }
    if (places.size() > 1) {
      comment += "// likely; or " + String.join(", ", places.subList(1, places.size())) + "\n";
    }
    return comment + of("server", List.of(point + places.get(0)), keys + STARTED);
  }

  private Optional<String> stop() {
    var methods = start.isReturned() ? new ServerMethods(start.server(), classes) : starter;
    var stops = new StopSearch(methods, start.methodName()).stops();
    var places = stops.stream().map(stop -> "entry of " + ServerMethods.place(stop)).toList();
    if (places.isEmpty()) {
      return Optional.empty();
    }
    var isShared =
        stops.stream().anyMatch(methods::isShared)
            && stops.stream().noneMatch(stop -> stop.is(Opcodes.ACC_STATIC));
    var comment = places.size() == 1 ? "" : "// each way to stop the server passes one of these\n";
    var keys = (isShared ? ", \"if\": \"this = server\"" : "") + ", \"means\": \"stopping\"";
    return Optional.of(comment + of("end", places, keys));
  }

  /**
   * Returns the method as a hook names it. An overloaded method gets {@code (..)}, because a
   * program may call any of the overloads.
   */
  private String withOverloads(MethodCode method) {
    return starter.overloadsOf(method).size() == 1
        ? ServerMethods.place(method)
        : method.name().className() + "." + method.name().name() + "(..)";
  }

  /**
   * Returns whether all overloads of a method return a future. All must, because one hook covers
   * them all.
   */
  private boolean returnsFuture(MethodCode method) {
    return starter.overloadsOf(method).stream()
        .allMatch(each -> classes.mayBeCompletableFuture(ServerMethods.resultOf(each)));
  }

  private boolean returnsAtTheEnd(MethodCode method) {
    var isThreadBody =
        ServerMethods.place(method).endsWith(".run()")
            && classes.isA(method.name().className(), "java.lang.Runnable");
    return isThreadBody || starter.graph().acceptsClients(method);
  }

  /**
   * Returns whether the start hook must be limited to instances of the server's class, because
   * other classes inherit the same method. That is impossible if the method is static or a
   * constructor calls it directly: an instance is recorded only when its constructor returns.
   */
  private boolean needsInstances(MethodCode method) {
    return starter.isShared(method)
        && !method.is(Opcodes.ACC_STATIC)
        && starter.constructors().stream().flatMap(starter::calledBy).noneMatch(method::equals);
  }
}
