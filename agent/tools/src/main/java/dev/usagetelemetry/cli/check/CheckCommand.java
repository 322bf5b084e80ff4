package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.cli.classfile.ClassPath;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.NearestKey;
import dev.usagetelemetry.profile.ShownText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The command {@code check}, which validates a profile, alone or against its server's class files.
 */
@picocli.CommandLine.Command(
    name = "check",
    description =
        "Checks a profile against the class files of its server, in one version or several.")
public final class CheckCommand extends Command {

  @Parameters(
      paramLabel = "PROFILE",
      description = "A file, or the id of a built-in profile, such as kafka.")
  private Path profile;

  @Option(
      names = "--classpath",
      paramLabel = "JARS",
      description = "Jars and folders of one version, as a class path. Repeat it for each version.")
  private List<String> classPaths = List.of();

  @Option(
      names = "--versions",
      paramLabel = "FOLDER",
      description = "A folder that has one folder of jars for each version.")
  private @Nullable Path folder;

  @Option(
      names = "--release",
      paramLabel = "NAME=JARS",
      description = "The same as --classpath, with a name for that version.")
  private Map<String, String> releases = new LinkedHashMap<>();

  @Option(
      names = "--accept",
      paramLabel = "FIELD[@VERSION]",
      description = {
        "A field or section that some versions are known to lack, so that it does not fail the"
            + " check. With @VERSION, only that version may lack it."
      })
  private List<String> accepted = List.of();

  @Option(
      names = "--strict",
      description =
          "Also fails for a place that exists in no checked version, and for an exit that reads an"
              + " overwritten argument. Not for built-in profiles.")
  private boolean isStrict;

  @Option(names = "--json", description = "Prints the findings as JSON.")
  private boolean json;

  @Override
  public Integer call() throws IOException {
    var versions = versions();
    var named = NamedProfile.of(profile.toString(), versions.values());
    var read = named.profile();
    Progress.show("Reading class files");
    var check = new ProfileCheck(read, versions);
    var known = accepted.stream().map(KnownDifference::of).toList();
    var findings = new ArrayList<>(KnownDifference.accept(known, check.findings(isStrict)));
    findings.addAll(check.uncheckedNames());
    named.notes().forEach(note -> findings.add(Finding.note("capture", note)));
    findings.addAll(unknownParts(read));
    findings.addAll(IdKeys.notes(read));
    findings.addAll(SortedCases.notes(named.written()));
    Progress.done();
    if (json) {
      print(findings, check, versions);
    } else {
      findings.forEach(finding -> out().println(place(finding, named) + line(finding)));
      out().println(summary(count(findings), check, versions));
    }
    return count(findings) == 0 ? SUCCESS : FAILURE;
  }

  /**
   * Returns a note for each id in the profile's {@code parts} that no built-in profile has. It is
   * no error, because the id may name another profile of the user.
   */
  private static List<Finding> unknownParts(Profile profile) {
    var known = BuiltIn.ids();
    return profile.header().parts().stream()
        .filter(part -> !known.contains(part))
        .map(
            part -> "no built-in profile is called \"" + part + "\"" + NearestKey.hint(part, known))
        .map(what -> Finding.note("parts", what))
        .toList();
  }

  private static long count(List<Finding> findings) {
    return findings.stream().filter(finding -> finding.severity() != Finding.Severity.NOTE).count();
  }

  /** Returns a finding's prefix {@code FILE:LINE: } for editors; empty for a built-in profile. */
  private String place(Finding finding, NamedProfile named) {
    return named.isBuiltIn() ? "" : profile + ":" + named.written().lineOf(finding.where()) + ": ";
  }

  private String line(Finding finding) {
    var severity = finding.severity().name().toLowerCase(Locale.ROOT);
    return "%-8s %s: %s".formatted(severity, finding.where(), finding.what());
  }

  private static String summary(
      long findings, ProfileCheck check, Map<String, List<Path>> versions) {
    if (versions.isEmpty()) {
      return (findings == 0 ? "The profile is valid." : "The profile has errors.")
          + " Use --classpath or --versions to check it against class files.";
    }
    var summary =
        "%s %s; checked %s hooks and expressions against %s %s of the server: %s"
            .formatted(
                findings,
                findings == 1 ? "finding" : "findings",
                check.checked(),
                versions.size(),
                versions.size() == 1 ? "version" : "versions",
                String.join(", ", versions.keySet()));
    return check.partlyFollowed() == 0
        ? summary
        : summary
            + "\n%s of these could be checked only in part; mistakes in the rest are not found"
                .formatted(check.partlyFollowed());
  }

  private void print(List<Finding> findings, ProfileCheck check, Map<String, List<Path>> versions) {
    var answer = new LinkedHashMap<String, Object>();
    answer.put("checked", check.checked());
    answer.put("followedInPart", check.partlyFollowed());
    answer.put("versions", versions.keySet());
    answer.put("findings", findings);
    out().println(JsonMapper.shared().<JsonNode>valueToTree(answer).toPrettyString());
  }

  /**
   * Returns the display name of a server version: the path of its only jar or folder, or else
   * "class path N", because a whole class path would be unreadable.
   */
  private static String name(List<Path> places, int number) {
    return places.size() == 1 ? places.get(0).toString() : "class path " + number;
  }

  private Map<String, List<Path>> versions() throws IOException {
    var versions = new LinkedHashMap<String, List<Path>>();
    if (folder != null) {
      try (var inside = Files.list(folder)) {
        for (var version : inside.filter(Files::isDirectory).sorted().toList()) {
          versions.put(ShownText.printable(version.getFileName().toString()), List.of(version));
        }
      } catch (IOException unreadable) {
        throw new Failed("--versions is not a folder", unreadable);
      }
    }
    for (var classPath : classPaths) {
      var places = ClassPath.places(classPath, err());
      versions.put(name(places, versions.size() + 1), places);
    }
    releases.forEach((name, classPath) ->
        versions.put(ShownText.printable(name), ClassPath.places(classPath, err())));
    return versions;
  }
}
