package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Head;
import dev.usagetelemetry.model.LogDeclaration;
import dev.usagetelemetry.model.LogDeclaration.Framework;
import dev.usagetelemetry.model.Profile.Rank;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Head} of a profile as one line of an index, with tabs between its fields and the id
 * first. No field contains a tab, since shown texts have no control characters ({@link ShownText}).
 */
public final class HeadLine {

  private static final String TAB = "\t";
  private static final int FIELDS = 14;

  /** Stands for a way to the log that is an expression, which only the profile has. */
  private static final String IN_PROFILE = "?";

  private HeadLine() {}

  /** Writes the line. Every profile has one, so the index also tells which profiles there are. */
  public static String write(Head head) {
    var ways = new ArrayList<String>();
    for (var way : head.log()) {
      ways.add(way instanceof Framework it ? it.name() + ":" + it.relocatedPackage() : IN_PROFILE);
    }
    return String.join(
        TAB,
        head.id(),
        head.product(),
        head.company().orElse(""),
        head.moreInformation().orElse(""),
        head.optOutVariable().orElse(""),
        head.rank().name(),
        String.join(",", head.parts()),
        String.join(",", ways),
        Boolean.toString(head.logReachesConsole()),
        String.join(",", head.ownCode()),
        String.join(",", head.ownProperties()),
        head.optOutSetting().orElse(""),
        Boolean.toString(head.isOptOutForWholeJvm()),
        Boolean.toString(head.hasConfiguration()));
  }

  /** The head of a profile in an index, null if it has no line, or needs the profile. */
  public static @Nullable Head find(String id, String index) {
    var begin = index.startsWith(id + TAB) ? 0 : index.indexOf("\n" + id + TAB) + 1;
    if (begin == 0 && !index.startsWith(id + TAB)) {
      return null;
    }
    var end = index.indexOf('\n', begin);
    var fields = index.substring(begin, end < 0 ? index.length() : end).split(TAB, -1);
    return fields[7].contains(IN_PROFILE) ? null : parse(fields, ways(fields[7]));
  }

  /** All heads of an index, without their ways to the log: some of those need the profile. */
  public static List<Head> allWithoutLog(String index) {
    var heads = new ArrayList<Head>();
    for (var line : index.split("\n", -1)) {
      if (!line.isEmpty()) {
        heads.add(parse(line.split(TAB, -1), List.of()));
      }
    }
    return heads;
  }

  /** The ids of the components in an index. */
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

  private static Head parse(String[] fields, List<LogDeclaration> log) {
    return new Head(
        fields[0],
        fields[1],
        optional(fields[2]),
        optional(fields[3]),
        optional(fields[4]),
        optional(fields[11]),
        Boolean.parseBoolean(fields[12]),
        Boolean.parseBoolean(fields[13]),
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
