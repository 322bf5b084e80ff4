package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition;
import dev.usagetelemetry.model.Hook.Condition.Kind;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import dev.usagetelemetry.model.Hook.Point;
import dev.usagetelemetry.model.Hook.Taken;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses a hook from a tab-separated line of the hook index.
 *
 * <p>The build writes the index, so that the agent reads no profile while a server starts. A line
 * begins with the internal class name, so that the rest can be parsed when that class is loaded.
 */
public final class HookLine {

  static final String TAB = "\t";

  /**
   * Stands before the profile's id if other products may load the hooked class too. A plain jar of
   * any release leaves a JVM to a vendor's jar as soon as a class is loaded that is indexed under
   * the vendor's bare id.
   */
  static final String SHARED = "+";

  private HookLine() {}

  static String internalName(String line) {
    return line.substring(0, line.indexOf(TAB));
  }

  /**
   * Returns whether the line hooks a server socket class of the JDK, to detect a server that has no
   * profile.
   */
  static boolean isOfListener(String line) {
    return isOf(HookIndex.UNKNOWN_SERVER, line);
  }

  /** Returns whether the line's hook means {@link Meaning#PRESENT}. Other lines are not parsed. */
  static boolean showsPresence(String line) {
    return line.contains("\tPRESENT\t") && parse(line).meaning() == Meaning.PRESENT;
  }

  static boolean isOf(String profile, String line) {
    var from = line.indexOf(TAB) + 1;
    return line.startsWith(profile, from) && line.startsWith(TAB, from + profile.length());
  }

  /**
   * Returns whether the hook in this line is dropped when a custom profile replaces the built-in
   * profile with this id. A hook that captures an application's configuration stays, so that no
   * opt-out is missed.
   */
  public static boolean isReplacedBy(String profile, String line) {
    var hook = parse(line);
    return hook.profile().equals(profile) && hook.meaning() != Meaning.CONFIGURATION;
  }

  static Hook parse(String line) {
    var fields = line.split(TAB, -1);
    var profile = fields[1].startsWith(SHARED) ? fields[1].substring(SHARED.length()) : fields[1];
    // Each signal looks up its profile in several maps, which is faster with identical keys.
    return new Hook(
        profile.intern(),
        fields[0].replace('/', '.'),
        Point.valueOf(fields[2]),
        fields[3],
        fields[4],
        taken(fields[5]),
        condition(fields[6], fields[7], fields[8]),
        fields[9],
        fields[10],
        Effect.valueOf(fields[11]),
        Meaning.valueOf(fields[12]),
        fields[13],
        !fields[14].isEmpty(),
        List.of(Arrays.copyOfRange(fields, 15, fields.length)));
  }

  private static Taken taken(String text) {
    var dot = text.indexOf('.');
    return dot < 0
        ? new Taken(Integer.parseInt(text))
        : new Taken(Integer.parseInt(text.substring(0, dot)), text.substring(dot + 1));
  }

  private static @Nullable Condition condition(String tested, String kind, String operand) {
    return tested.isEmpty() ? null : new Condition(taken(tested), Kind.valueOf(kind), operand);
  }
}
