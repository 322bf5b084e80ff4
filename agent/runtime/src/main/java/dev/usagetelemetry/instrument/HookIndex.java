package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The classes to weave, with their hooks. Filled when the agent wakes up, and only read after that;
 * {@link #lines} is one {@link HashMap#get}.
 */
public final class HookIndex {

  private final Map<String, String> linesByInternalName = new HashMap<>();

  /**
   * Reads lines that {@link HookLine#write} has written. It uses no reader and gives the charset as
   * a string, since a reader and {@code StandardCharsets} would load 12 more classes.
   */
  @SuppressWarnings("StringCharset") // see above
  public HookIndex read(InputStream index) throws IOException {
    var text = new String(index.readAllBytes(), "UTF-8");
    var from = 0;
    for (var to = text.indexOf('\n'); to >= 0; to = text.indexOf('\n', from)) {
      add(text.substring(from, to));
      from = to + 1;
    }
    return this;
  }

  /** Adds one hook, in the format of {@link HookLine#write}. */
  public void add(String line) {
    var name = HookLine.internalName(line);
    var already = linesByInternalName.get(name);
    linesByInternalName.put(name, already == null ? line : already + '\n' + line);
  }

  /** Removes a built-in profile, because the operator's profile with the same id replaces it. */
  public void dropProfile(String id) {
    var all = new ArrayList<String>();
    for (var lines : linesByInternalName.values()) {
      for (var line : lines.split("\n", -1)) {
        if (!HookLine.isReplacedBy(id, line)) {
          all.add(line);
        }
      }
    }
    linesByInternalName.clear();
    for (var line : all) {
      add(line);
    }
  }

  @Nullable String lines(String internalName) {
    return linesByInternalName.get(internalName);
  }

  static List<Hook> parse(String lines) {
    var hooks = new ArrayList<Hook>();
    for (var line : lines.split("\n", -1)) {
      hooks.add(HookLine.parse(line));
    }
    return hooks;
  }
}
