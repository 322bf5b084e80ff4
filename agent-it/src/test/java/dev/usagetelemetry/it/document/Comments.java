package dev.usagetelemetry.it.document;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the comments in the Java files and the profiles of all modules. */
final class Comments {

  /** A block comment, or consecutive line comments. */
  private static final Pattern COMMENT =
      Pattern.compile("(?m)/\\*(?s:.*?)\\*/|(?:^ *//.*\n)+|//.*");

  private static final Pattern MARKS = Pattern.compile("(?m)^ *(?:/?\\*+/?|//)|\\*/");
  private static final Pattern CODE = Pattern.compile("<pre>.*?</pre>|\\{@\\w+ [^}]*}");
  private static final Pattern TAGS = Pattern.compile("<[^>]+>|@(?:param|throws) \\S+|@return");

  private static final List<String> MODULES =
      List.of(
          "agent/runtime",
          "agent/tools",
          "agent",
          "agent-it",
          "collector/core",
          "collector/backends",
          "collector/fleet",
          "collector");

  private Comments() {}

  /** Each comment as one line of prose, by file and line. */
  static Map<String, String> in(Path project) throws IOException {
    var comments = new TreeMap<String, String>();
    for (var module : MODULES) {
      try (var files = Files.walk(project.resolve(module).resolve("src"))) {
        for (var file : files.filter(Comments::mayHaveComments).toList()) {
          var source = Files.readString(file);
          COMMENT
              .matcher(source)
              .results()
              .forEach(
                  found -> {
                    var line = source.substring(0, found.start()).lines().count() + 1;
                    comments.put(project.relativize(file) + ":" + line, prose(found.group()));
                  });
        }
      }
    }
    return comments;
  }

  private static boolean mayHaveComments(Path file) {
    return file.toString().matches(".*(?:\\.java|/profile\\.json)");
  }

  private static String prose(String comment) {
    var text = MARKS.matcher(comment).replaceAll(" ").replaceAll("\\s+", " ");
    return TAGS.matcher(CODE.matcher(text).replaceAll("X")).replaceAll(". ").strip();
  }
}
