package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.LifeCycle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Guesses a first profile of a server from its main class: where it starts and stops, its version,
 * its flags and its containers. A remark on each guess says what it is based on. The profile can be
 * read and checked as it is, but only people know whether it makes sense.
 */
public final class ProfileDraft {

  private static final String TEMPLATE =
      """
      // A first profile, guessed from the class files. Read each comment, remove the fields that
      // mean nothing, and describe the others in "about". Run "check" to see whether they resolve.
      {
        "id": "%s",
        "product": "%s", // %s

        "capture": {
      %s
        },

        "message": {
      %s
        }
      }
      """;

  private static final String RETURNS =
      "    // the server is up once this returns; if that is only at the end, use \"entry of\"\n";

  private static final String THREAD =
      "    // the body of a thread returns at the end: prefer a method that runs once it is up%s\n";

  private static final String CONSTRUCTED =
      "    // no method starts it: is the server up once its constructor returns?\n";

  private static final String LATER =
      "    // it returns a future, and the server is up when that completes\n";

  private static final String INNER =
      "    // the start method calls this one, and %s calls only this one\n";

  private static final String MAIN =
      "    \"main\": { \"on\": \"entry of %s.main(java.lang.String[])\" },\n";

  private ProfileDraft() {}

  /**
   * Writes the profile.
   *
   * @param className the server's main class, with the methods that start and stop it
   * @param places its jars
   * @throws Command.Failed if the class does not exist, or has no method that could start the
   *     server
   */
  public static String of(String className, List<Path> places) throws IOException {
    var classes = ClassFiles.in(places);
    var server =
        classes
            .find(className)
            .orElseThrow(
                () -> new Command.Failed("there is no class " + className + " in the class path"));
    var beginning = Beginning.of(server, classes).orElseThrow(() -> noStart(className, classes));
    var manifest = classes.path().manifestOf(className);
    var title = manifest.title();
    var product = title.orElse(ProfileNames.product(className));
    return TEMPLATE.formatted(
        ProfileNames.id(product),
        product,
        title.isPresent()
            ? "from the jar's manifest; what do people call it?"
            : "guessed from the class name; what do people call it?",
        capture(beginning, classes),
        new MessageDraft(classes, beginning, manifest).sections());
  }

  private static Command.Failed noStart(String className, ClassFiles classes) {
    return new Command.Failed(
        "%s has no method that could start it, such as %s: name the class that has one%s"
            .formatted(
                className,
                String.join(", ", LifeCycle.STARTS.subList(0, 4)),
                candidate(className, classes)));
  }

  /**
   * An interface has no start to hook, but a class that implements it does. A main class may use
   * one that has a start.
   */
  private static String candidate(String className, ClassFiles classes) {
    var candidates =
        Stream.concat(
                classes.subtypesOf(className).stream().sorted(),
                MainMethod.of(className, classes).used().stream())
            .filter(name -> !classes.isJdk(name))
            .flatMap(name -> classes.find(name).stream())
            .toList();
    return Stream.concat(
            candidates.stream().filter(shape -> !LifeCycle.of(shape, classes).starts().isEmpty()),
            candidates.stream().filter(shape -> ConstructorStart.isIn(shape, classes)))
        .findFirst()
        .map(shape -> ", such as " + shape.name())
        .orElse("");
  }

  private static String capture(Beginning beginning, ClassFiles classes) {
    var life = beginning.life();
    var more = beginning.isReturned() ? "\"take\": \"return\", " : "";
    if (beginning.isElsewhere()) {
      // Other programs may use the same class.
      more += "\"after\": \"main\", ";
    }
    String start;
    if (beginning.isConstruction()) {
      var constructors = List.of(beginning.server().name() + "(..)");
      start = CONSTRUCTED + hook("server", "construction", constructors, more, "started");
    } else if (LifeCycle.isThreadBody(life.starts().get(0), classes)) {
      var marks = LifeCycle.marks(beginning.server());
      start =
          THREAD.formatted(marks.isEmpty() ? "" : ", such as " + String.join(", ", marks))
              + hook("server", "entry", life.starts(), more, "started");
    } else if (life.startsAsynchronously()) {
      more = "\"if\": \"return completes\", " + more;
      start = LATER + hook("server", "exit", life.starts(), more, "started");
    } else {
      var starts = new ArrayList<>(life.starts());
      var inner =
          beginning.isElsewhere()
              ? Optional.<InnerStart>empty()
              : InnerStart.of(starts.get(0), beginning.server(), classes);
      inner.ifPresent(found -> starts.add(0, found.place()));
      start =
          RETURNS
              + inner.map(found -> INNER.formatted(found.caller())).orElse("")
              + hook("server", "exit", starts, more, "started");
    }
    if (beginning.isElsewhere()) {
      start = MAIN.formatted(beginning.main().name()) + start;
    }
    return life.stops().isEmpty()
        ? start
        : start + ",\n" + hook("end", "entry", life.stops(), "", "stopping");
  }

  /**
   * A hook, with its remark.
   *
   * @param more keys, each with a comma after it
   */
  private static String hook(
      String slot, String at, List<String> places, String more, String means) {
    var remark =
        places.size() == 1
            ? ""
            : "    // likely; or " + String.join(", ", places.subList(1, places.size())) + "\n";
    return remark
        + "    \"%s\": { \"on\": \"%s of %s\", %s\"means\": \"%s\" }"
            .formatted(slot, at, places.get(0), more, means);
  }
}
