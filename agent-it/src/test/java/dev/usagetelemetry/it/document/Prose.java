package dev.usagetelemetry.it.document;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Lists sentences in the documents, the agent's texts and all comments that readers may stumble
 * over, for whoever writes them. Nothing fails because of it: {@code mvn -Pprose verify}.
 */
final class Prose {

  private static final Path PROJECT = Built.documents().getParent();
  private static final Path RULES = PROJECT.resolve("CONTRIBUTING.md");

  /** Code, comments and link targets. */
  private static final Pattern NO_PROSE =
      Pattern.compile("(?s)```.*?```|<!--.*?-->|`[^`\\n]*`|]\\([^)\\n]*\\)");

  /** Words and phrases that make readers stumble. */
  private static final List<Pattern> STUMBLING =
      List.of(
          Pattern.compile("(?i)\\b(?:besides|otherwise|whoever|whomever|in order to)\\b"),
          // Relative clauses without a noun.
          Pattern.compile("(?:^|[.|] |^- )What [^?:|]*?\\.(?: |$)"),
          Pattern.compile("\\b(?:by|from|of|than|to|with) who\\b"),
          Pattern.compile("(?<![Tt]here )\\b(?:is|are|was|were) none\\b"),
          // A doubled word.
          Pattern.compile("\\b([a-z]+) \\1\\b"),
          // British spelling.
          Pattern.compile("(?i)\\b(?:behaviou|colou|favou|honou|neighbou)r"),
          Pattern.compile("(?i)\\b(?:licence|centre|catalogue)s?\\b"),
          Pattern.compile(
              "(?i)\\b(?:authori|initiali|minimi|optimi|organi|recogni|summari)s(?:e|ing|ation)"));

  private Prose() {}

  /** Prints each finding with its place. */
  public static void main(String[] unused) throws IOException {
    var findings = new ArrayList<String>();
    for (var document : documents()) {
      var lines = prose(Files.readString(document)).split("\n", -1);
      for (var i = 0; i < lines.length; i++) {
        if (!(document.equals(RULES) && lines[i].startsWith("| "))) {
          report(PROJECT.relativize(document) + ":" + (i + 1), lines[i], findings);
        }
      }
    }
    for (var module : List.of("runtime", "tools")) {
      for (var text : ConstantTexts.of(module)) {
        report("a text of the agent", prose(text), findings);
      }
    }
    Comments.in(PROJECT).forEach((place, comment) -> report(place, comment, findings));
    findings.forEach(System.out::println);
    System.out.printf("%d places to read again%n", findings.size());
  }

  private static void report(String place, String text, List<String> findings) {
    for (var stumbling : STUMBLING) {
      stumbling
          .matcher(text)
          .results()
          .forEach(
              found -> findings.add(place + ": \"" + found.group().strip() + "\" in: " + text));
    }
  }

  /** Keeps the line breaks. */
  private static String prose(String text) {
    return NO_PROSE.matcher(text).replaceAll(apart -> apart.group().replaceAll(".+", "X"));
  }

  private static List<Path> documents() throws IOException {
    var documents = new ArrayList<Path>();
    for (var folder : List.of(PROJECT, PROJECT.resolve("docs"))) {
      try (var files = Files.walk(folder, folder.equals(PROJECT) ? 1 : 4)) {
        files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(documents::add);
      }
    }
    return documents;
  }
}
