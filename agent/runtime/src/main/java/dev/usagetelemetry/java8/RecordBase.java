package dev.usagetelemetry.java8;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The superclass that replaces {@code Record} when the build rewrites the agent for Java 8. Its
 * static methods give the same results as a record's {@code equals}, {@code hashCode} and {@code
 * toString}.
 */
@Backport(of = Record.class, as = RecordBase.class)
public abstract class RecordBase {

  protected RecordBase() {}

  /** The build generates this method for each record. */
  protected abstract Object[] recordComponents();

  public static boolean equalsOf(RecordBase one, @Nullable Object other) {
    return other != null
        && one.getClass() == other.getClass()
        && Arrays.equals(one.recordComponents(), ((RecordBase) other).recordComponents());
  }

  public static int hashCodeOf(RecordBase record) {
    var hash = 0;
    for (var component : record.recordComponents()) {
      hash = 31 * hash + Objects.hashCode(component);
    }
    return hash;
  }

  /**
   * Formats a record as the JDK does, such as {@code Point[x=1, y=2]}.
   *
   * @param names the names of the components, with semicolons between them
   */
  public static String toStringOf(RecordBase record, String simpleName, String names) {
    var text = new StringBuilder(simpleName).append('[');
    var values = record.recordComponents();
    var keys = names.split(";", -1);
    for (var i = 0; i < values.length; i++) {
      text.append(i == 0 ? "" : ", ").append(keys[i]).append('=').append(values[i]);
    }
    return text.append(']').toString();
  }
}
