package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Drafts a first profile from a server's class, for the command {@code init}. It includes only
 * guesses that {@code check} accepts.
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

  private ProfileDraft() {}

  /**
   * Returns the text of the drafted profile.
   *
   * @param className the server's class, or a main class that starts it
   * @param places the server's jars and folders
   * @throws Command.Failed if the class does not exist, or nothing seems to start the server
   */
  public static String of(String className, List<Path> places) throws IOException {
    var classes = ClassFiles.in(places);
    var named =
        classes
            .find(className)
            .orElseThrow(
                () -> new Command.Failed("there is no class " + className + " in the class path"));
    var start = hookableStart(named, classes).orElseThrow(() -> noStart(named, classes));
    var title = classes.path().jarOf(className).title();
    var product = title.orElse(ProfileNames.product(className));
    var captures = captures(new CaptureDraft(start, classes), classes);
    return TEMPLATE.formatted(
        ProfileNames.id(product),
        product,
        title.isPresent()
            ? "from the jar's manifest; what do people call it?"
            : "guessed from the class name; what do people call it?",
        captures.indent(4).stripTrailing(),
        new MessageDraft(classes, start, new DraftCheck(captures, classes)).sections());
  }

  /**
   * Returns the most likely server start for which {@code check} accepts a hook. That rules out,
   * for example, the static forwarder of a Scala object.
   */
  private static Optional<ServerStart> hookableStart(ClassShape named, ClassFiles classes) {
    var ofScalaObject = classes.find(named.name() + "$");
    return Stream.concat(Stream.of(named), ofScalaObject.stream())
        .flatMap(shape -> ServerStart.of(shape, classes).stream())
        .flatMap(ServerStart::withEachCandidateFirst)
        .filter(
            it -> new DraftCheck(new CaptureDraft(it, classes).start(), classes).acceptsCaptures())
        .findFirst();
  }

  /**
   * Returns the JSON of the hooks for the server's start and, if one is found that {@code check}
   * accepts, its stop. It rejects a generated method, for example.
   */
  private static String captures(CaptureDraft draft, ClassFiles classes) {
    var start = draft.start();
    return draft
        .stop()
        .map(stop -> start + ",\n" + stop)
        .filter(both -> new DraftCheck(both, classes).acceptsCaptures())
        .orElse(start);
  }

  private static Command.Failed noStart(ClassShape named, ClassFiles classes) {
    return new Command.Failed(
        named.name()
            + " has no method that could start it, such as start, bind or listen: name the class"
            + " that has one"
            + candidate(named, classes));
  }

  /**
   * Returns a text such as ", such as a.B" that suggests a class to use instead of {@code named},
   * or an empty string if no related class seems to start a server.
   */
  private static String candidate(ClassShape named, ClassFiles classes) {
    return Stream.concat(
            classes.subtypesOf(named.name()).stream().sorted(),
            MainMethod.classesUsedBy(named, classes))
        .filter(name -> classes.classFile(name).isPresent())
        .flatMap(name -> classes.find(name).stream())
        .flatMap(shape -> ServerStart.inClass(shape, classes).stream())
        .min(Comparator.comparing(ServerStart::isConstruction))
        .map(start -> ", such as " + start.named().name())
        .orElse("");
  }
}
