package dev.usagetelemetry.profile;

import java.util.List;
import java.util.Map;

/**
 * JSON with comments. Each value knows its line, so that an error can name it.
 *
 * <p>{@link JsoncReader} parses it, not Jackson: the operator's profiles are read in premain, in
 * every tool of an image, where Jackson's parser would load 330 classes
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
