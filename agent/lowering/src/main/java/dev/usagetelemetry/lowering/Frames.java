package dev.usagetelemetry.lowering;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Corrects the stack map frames of a method for Java 8.
 *
 * <p>Where two branches meet, javac writes a common supertype of their values into a frame, even if
 * the source never names that type. The JVM's verifier loads that type and checks each value
 * against it. This fails for a type that Java 8 lacks, such as {@code Constable}, and for {@code
 * Record}, which a lowered record no longer extends.
 */
final class Frames {

  private Frames() {}

  /** Replaces {@code Record} with {@code Object}, for code that meets lowered records. */
  static void widenRecords(MethodNode method) {
    widen(method, "java/lang/Record"::equals);
  }

  /**
   * Replaces some types with {@code Object}, also as the elements of arrays.
   *
   * @param isGone selects those types by their internal names
   */
  static void widen(MethodNode method, Predicate<String> isGone) {
    for (var instruction : method.instructions) {
      if (instruction instanceof FrameNode frame) {
        widen(frame.local, isGone);
        widen(frame.stack, isGone);
      }
    }
  }

  private static void widen(@Nullable List<Object> types, Predicate<String> isGone) {
    if (types != null) {
      types.replaceAll(type -> type instanceof String name ? widened(name, isGone) : type);
    }
  }

  private static String widened(String type, Predicate<String> isGone) {
    var element = type.replaceFirst("^\\[+L(.*);$", "$1");
    return isGone.test(element) ? type.replace(element, "java/lang/Object") : type;
  }
}
