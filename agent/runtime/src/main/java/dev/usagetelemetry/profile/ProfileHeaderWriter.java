package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.LogDeclaration.Framework;
import dev.usagetelemetry.model.ProfileHeader;
import java.util.ArrayList;

/** Writes what {@link ProfileHeaderLine} reads, for the build and for {@code brand}. */
public final class ProfileHeaderWriter {
  private ProfileHeaderWriter() {}

  /**
   * Formats a header as a line of the index. Every profile has a line, so the index also lists
   * which profiles exist.
   */
  public static String write(ProfileHeader header) {
    var ways = new ArrayList<String>();
    for (var way : header.log()) {
      ways.add(
          way instanceof Framework it
              ? it.name() + ":" + it.relocatedPackage()
              : ProfileHeaderLine.IN_PROFILE);
    }
    return String.join(
        ProfileHeaderLine.TAB,
        header.id(),
        header.product(),
        header.company().orElse(""),
        header.moreInformation().orElse(""),
        header.optOutVariable().orElse(""),
        header.rank().name(),
        String.join(",", header.parts()),
        String.join(",", ways),
        Boolean.toString(header.logReachesConsole()),
        String.join(",", header.ownCode()),
        String.join(",", header.ownProperties()),
        header.optOutSetting().orElse(""),
        Boolean.toString(header.isOptOutForWholeJvm()),
        Boolean.toString(header.hasConfiguration()),
        header.ids().name());
  }
}
