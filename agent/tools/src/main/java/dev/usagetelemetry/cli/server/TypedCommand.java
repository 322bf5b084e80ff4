package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.UnusableFile;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the words of a user's command, and the scripts that they name, tell before it runs. */
record TypedCommand(List<String> words) {

  /** Programs that have somebody else start a server, which then inherits nothing from us. */
  private static final String HANDOVER =
      "systemctl|systemd-run|service|rc-service|launchctl|supervisorctl"
          + "|docker|docker-compose|podman|podman-compose|nerdctl|kubectl|ssh";

  /** Programs that run the command in their arguments. */
  private static final Set<String> PREFIXES = Set.of("sudo", "doas", "env", "nohup", "setsid");

  /** One of them where a shell expects a command, and not in a comment. */
  private static final Pattern IN_A_SCRIPT =
      Pattern.compile(
          "(?m)^(?:[^#\\n]*?(?:[;&|(){`]|\\b(?:if|then|else|do|exec|sudo|nohup)\\s|-c\\s+[\"']))?"
              + "[ \\t]*(?:-\\w+ +)?(?:/[\\w/]*/)?("
              + HANDOVER
              + ")[ \\t]+[^\\s=:]");

  private static final int LONGEST_SCRIPT = 256 * 1024;

  /** Whether it starts the JVM itself, with no script in between. */
  boolean isJava() {
    return nameOf(words.get(0)).matches("javaw?");
  }

  /** Why its program will not start, if the files tell. Windows has other rules. */
  Optional<String> obstacle() {
    var word = words.get(0);
    if (File.separatorChar != '/' || programs().anyMatch(File::canExecute)) {
      return Optional.empty();
    } else if (program().isPresent()) {
      return Optional.of("it is not executable");
    } else if (new File(word).isFile()) {
      return Optional.of("it is not on the PATH; write ./" + word);
    } else if (words.size() == 1 && word.contains(" ")) {
      return Optional.of("there is no such program; write the command without quotes around it");
    }
    return Optional.of("there is no such program");
  }

  /** Its program, if all that it does is to have somebody else start the server. */
  Optional<String> handover() {
    var previous = "";
    for (var word : words) {
      var name = nameOf(word);
      // What follows an option may be its value, as in "sudo -u docker".
      if (name.matches(HANDOVER) && !previous.matches("-[ug]")) {
        return Optional.of(name).filter(found -> !isScriptOfTheUser(word));
      } else if (!PREFIXES.contains(name)
          && !word.matches("-.*|\\w+=.*")
          && !previous.matches("-[ug]")) {
        break;
      }
      previous = word;
    }
    return Optional.empty();
  }

  /** A distribution may call its own start script {@code bin/service}. */
  private static boolean isScriptOfTheUser(String word) {
    return word.endsWith("/service") && !word.matches("(/usr)?/s?bin/service");
  }

  /** A program that may have somebody else start the server: a script may never reach that line. */
  Optional<String> possibleHandover() {
    return texts()
        .flatMap(text -> IN_A_SCRIPT.matcher(text).results())
        .map(found -> found.group(1))
        .findFirst();
  }

  /** Whether it or one of its scripts has this text. */
  boolean mentions(String part) {
    return texts().anyMatch(text -> text.contains(part));
  }

  /** What a shell may run. */
  private Stream<String> texts() {
    var files = Stream.concat(program().stream(), words.stream().skip(1).map(File::new));
    return isJava()
        ? Stream.empty()
        : Stream.concat(words.stream(), files.map(TypedCommand::scriptIn));
  }

  private Optional<File> program() {
    return programs().findFirst();
  }

  private Stream<File> programs() {
    var word = words.get(0);
    var folders =
        System.getenv().getOrDefault("PATH", ":/bin:/usr/bin").split(File.pathSeparator, -1);
    var places =
        word.contains("/") || word.contains(File.separator)
            ? Stream.of(new File(word))
            : Stream.of(folders).map(folder -> new File(folder.isEmpty() ? "." : folder, word));
    return places.filter(File::isFile);
  }

  /** Empty for a binary file, and for a word that names no file. */
  private static String scriptIn(File file) {
    try {
      var text = new String(NamedFile.firstBytes(file, LONGEST_SCRIPT), ISO_8859_1);
      return text.contains("\0") ? "" : text;
    } catch (UnusableFile noScript) {
      return "";
    }
  }

  private static String nameOf(String word) {
    return word.replaceFirst("(?s).*[/\\\\]", "").replaceFirst("(?i)\\.exe$", "");
  }
}
