package dev.usagetelemetry.profile;

import java.util.List;
import java.util.Map;

/**
 * A value of JSON with comments, which knows its line for error messages. {@link JsoncReader}
 * parses it, since Jackson would load 330 classes in the premain of every JVM
 * (contributing/decisions/0005).
 */
public sealed interface Jsonc {

  /** Returns the line of the value's first character, from 1. */
  int line();

  default ProfileException error(String problem) {
    return new ProfileException(line(), problem);
  }

  /**
   * Returns the line of the value at a path, or of the innermost enclosing value if the path does
   * not exist.
   *
   * @param path the keys, such as {@code message.cluster.nodeId}
   */
  default int lineOf(String path) {
    var found = this;
    for (var key : path.split("\\.", -1)) {
      var inner = found instanceof Obj object ? object.members().get(key) : null;
      if (inner == null) {
        return found.line();
      }
      found = inner;
    }
    return found.line();
  }

  record Obj(int line, Map<String, Jsonc> members) implements Jsonc {}

  record Arr(int line, List<Jsonc> items) implements Jsonc {}

  record Str(int line, String text) implements Jsonc {}

  record Num(int line, String digits) implements Jsonc {}

  record Bool(int line, boolean value) implements Jsonc {}

  record Null(int line) implements Jsonc {}
}
