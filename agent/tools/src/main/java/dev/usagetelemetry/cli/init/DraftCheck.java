package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.check.ProfileCheck;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ProfileReader;
import java.util.Map;

/**
 * Runs the command {@code check} on each guess of {@code init}, so that the draft contains nothing
 * that {@code check} would reject.
 */
record DraftCheck(String captures, ClassFiles classes) {

  boolean acceptsCaptures() {
    return acceptsMessage("");
  }

  boolean acceptsMessage(String entries) {
    var text =
        "{ \"id\": \"draft\", \"product\": \"Draft\", \"capture\": {\n%s\n}, \"message\": { %s } }";
    try {
      var profile = ProfileReader.read(text.formatted(captures, entries));
      return ProfileCheck.against(Map.of("this version", classes), profile).findings().stream()
          .allMatch(finding -> finding.severity() == Finding.Severity.NOTE);
    } catch (ProfileException refused) {
      return false;
    }
  }
}
