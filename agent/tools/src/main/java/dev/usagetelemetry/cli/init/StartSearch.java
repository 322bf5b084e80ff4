package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.bytecode.MethodCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.Opcodes;

/** Finds the methods that may start a server, from their names and from what they do. */
final class StartSearch {

  /** Why a method may be the start, the strongest reason first. */
  enum Evidence {
    /** It is called {@code start}, {@code startup} or {@code startServer}. */
    USUAL_NAME,
    /** It opens a port, and has a name such as {@code startListening} or {@code bind}. */
    LISTENS_AND_SAYS_SO,
    /** It opens a port, and has a name such as {@code run} or {@code init}. */
    LISTENS_WITH_VAGUE_NAME,
    /** It has a name such as {@code doStart}, or starts a thread and has a name that fits. */
    TELLING_NAME,
    /** It is public and opens a port, whatever it is called. */
    LISTENS,
    VAGUE_NAME
  }

  /** A method that may start the server. */
  record Candidate(MethodCode method, Evidence evidence) {}

  /** In lowercase, the likeliest first. */
  private static final List<String> USUAL = List.of("start", "startup", "startserver");

  private static final List<String> TELLING =
      List.of(
          "boot",
          "launch",
          "startlistening",
          "listen",
          "bind",
          "startasync",
          "dostart",
          "startinternal",
          "servicestart",
          "onstart");

  private static final List<String> VAGUE = List.of("serve", "run", "init", "initialize", "open");

  private static final Pattern BEGINS_LIKE_A_START =
      Pattern.compile("(start|bind|listen|boot|launch)([A-Z].*)?");

  /** A method that takes only these is told where to listen, and is given no request. */
  private static final Pattern ADDRESS =
      Pattern.compile("int|boolean|java\\.lang\\.String(\\[])?|java\\.net\\.\\w*Address");

  private final ServerMethods methods;
  private final CallGraph graph;

  StartSearch(ServerMethods methods) {
    this.methods = methods;
    this.graph = methods.graph();
  }

  /** Whether a call of this name is worth a closer look. */
  static boolean hasNameOfAStart(String method) {
    return rankOfName(method) < Integer.MAX_VALUE || BEGINS_LIKE_A_START.matcher(method).matches();
  }

  /** The likeliest first. */
  List<Candidate> candidates() {
    var found = new ArrayList<Candidate>();
    for (var method : methods.all()) {
      evidenceFor(method).ifPresent(evidence -> found.add(new Candidate(method, evidence)));
    }
    found.sort(
        Comparator.comparing((Candidate each) -> hasNoObject(each.method()))
            .thenComparing(Candidate::evidence)
            .thenComparing(each -> rankOfName(each.method().name().name()))
            .thenComparing(each -> !each.method().is(Opcodes.ACC_PUBLIC)));
    if (!found.isEmpty()) {
      ownPartOf(found.get(0).method(), found)
          .ifPresent(
              own -> {
                found.remove(own);
                found.add(0, new Candidate(own.method(), found.get(0).evidence()));
              });
    }
    return found;
  }

  /**
   * A framework's {@code start()} runs for all its components. If it calls a method such as {@code
   * doStart()} that the server overrides, that method runs for the server alone.
   */
  private Optional<Candidate> ownPartOf(MethodCode start, List<Candidate> all) {
    var called = methods.isShared(start) ? methods.calledBy(start).toList() : List.<MethodCode>of();
    return all.stream()
        .filter(each -> each.evidence() != Evidence.VAGUE_NAME)
        .filter(each -> called.contains(each.method()) && !methods.isShared(each.method()))
        .findFirst();
  }

  private static boolean hasNoObject(MethodCode method) {
    return method.is(Opcodes.ACC_STATIC) && ServerMethods.resultOf(method).equals("void");
  }

  private Optional<Evidence> evidenceFor(MethodCode method) {
    var name = method.name().name();
    var lower = name.toLowerCase(Locale.ROOT);
    if (USUAL.contains(lower)) {
      return Optional.of(Evidence.USUAL_NAME);
    } else if (TELLING.contains(lower) || BEGINS_LIKE_A_START.matcher(name).matches()) {
      if (graph.listens(method)) {
        return Optional.of(Evidence.LISTENS_AND_SAYS_SO);
      }
      var isTelling = TELLING.contains(lower) && !mayHandleRequest(method);
      return Optional.of(Evidence.TELLING_NAME)
          .filter(any -> isTelling || graph.startsSomething(method));
    } else if (VAGUE.contains(lower)) {
      return graph.listens(method) || graph.acceptsClients(method)
          ? Optional.of(Evidence.LISTENS_WITH_VAGUE_NAME)
          : Optional.of(Evidence.VAGUE_NAME).filter(any -> !mayHandleRequest(method));
    }
    var isAction = method.is(Opcodes.ACC_PUBLIC) && !name.matches("main|(get|set|is|re)[A-Za-z].*");
    return Optional.of(Evidence.LISTENS).filter(any -> isAction && graph.listens(method));
  }

  /** As in HTTP's {@code serve(Request)} and in LDAP's {@code bind(BindRequest)}. */
  private static boolean mayHandleRequest(MethodCode method) {
    return method.name().name().matches("serve|bind")
        && !ServerMethods.parametersOf(method.name()).stream().allMatch(ADDRESS.asMatchPredicate());
  }

  private static int rankOfName(String method) {
    var all = new ArrayList<>(USUAL);
    all.addAll(TELLING);
    all.addAll(VAGUE);
    var rank = all.indexOf(method.toLowerCase(Locale.ROOT));
    return rank < 0 ? Integer.MAX_VALUE : rank;
  }

  /** Whether a constructor opens a port. */
  boolean constructorListens() {
    return methods.constructors().stream().anyMatch(graph::listens);
  }

  /** Whether a constructor starts a thread or another service. */
  boolean constructorStartsSomething() {
    return methods.constructors().stream()
        .flatMap(constructor -> constructor.calls().stream())
        .anyMatch(call -> BEGINS_LIKE_A_START.matcher(call.name()).matches());
  }
}
