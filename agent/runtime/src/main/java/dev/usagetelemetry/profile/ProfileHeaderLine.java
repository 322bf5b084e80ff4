package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.LogDeclaration;
import dev.usagetelemetry.model.LogDeclaration.Framework;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses a {@link ProfileHeader} from one line of an index, with tabs between its fields and the id
 * first. No field can contain a tab ({@link ShownText}).
 */
public final class ProfileHeaderLine {

  static final String TAB = "\t";
  private static final int FIELDS = 15;

  /**
   * The placeholder in the index for a {@code log} declaration that is an expression, which must be
   * read from the full profile.
   */
  static final String IN_PROFILE = "?";

  private ProfileHeaderLine() {}

  /**
   * Finds a profile's header in the index. Returns null if the index has no line for it, or if its
   * {@code log} declaration needs the full profile.
   */
  public static @Nullable ProfileHeader find(String id, String index) {
    var begin = index.startsWith(id + TAB) ? 0 : index.indexOf("\n" + id + TAB) + 1;
    if (begin == 0 && !index.startsWith(id + TAB)) {
      return null;
    }
    var end = index.indexOf('\n', begin);
    var fields = index.substring(begin, end < 0 ? index.length() : end).split(TAB, -1);
    return fields[7].contains(IN_PROFILE) ? null : parse(fields, ways(fields[7]));
  }

  /** Returns all headers of the index, without their {@code log} declarations. */
  public static List<ProfileHeader> allWithoutLog(String index) {
    var headers = new ArrayList<ProfileHeader>();
    for (var line : index.split("\n", -1)) {
      if (!line.isEmpty()) {
        headers.add(parse(line.split(TAB, -1), List.of()));
      }
    }
    return headers;
  }

  public static List<String> components(String index) {
    var ids = new ArrayList<String>();
    for (var line : index.lines().toList()) {
      var fields = line.split(TAB, -1);
      if (fields.length == FIELDS && fields[5].equals(Rank.COMPONENT.name())) {
        ids.add(fields[0]);
      }
    }
    return ids;
  }

  private static ProfileHeader parse(String[] fields, List<LogDeclaration> log) {
    return new ProfileHeader(
        fields[0],
        fields[1],
        optional(fields[2]),
        optional(fields[3]),
        optional(fields[4]),
        optional(fields[11]),
        Boolean.parseBoolean(fields[12]),
        Boolean.parseBoolean(fields[13]),
        Ids.valueOf(fields[14]),
        Rank.valueOf(fields[5]),
        list(fields[6]),
        list(fields[9]),
        list(fields[10]),
        log,
        Boolean.parseBoolean(fields[8]));
  }

  private static Optional<String> optional(String field) {
    return field.isEmpty() ? Optional.empty() : Optional.of(field);
  }

  private static List<String> list(String field) {
    return field.isEmpty() ? List.of() : List.of(field.split(",", -1));
  }

  private static List<LogDeclaration> ways(String field) {
    var ways = new ArrayList<LogDeclaration>();
    for (var way : list(field)) {
      var colon = way.indexOf(':');
      ways.add(new Framework(way.substring(0, colon), way.substring(colon + 1)));
    }
    return ways;
  }
}
