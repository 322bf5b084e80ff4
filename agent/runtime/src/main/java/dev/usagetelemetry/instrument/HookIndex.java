package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The classes to instrument, with their hooks. Filled when the agent starts, and only read after
 * that.
 */
public final class HookIndex {

  /**
   * The id of the built-in fallback profile, for a JVM that listens on a port and that no other
   * profile recognizes.
   */
  public static final String UNKNOWN_SERVER = "jvm";

  private final Map<String, String> linesByInternalName = new HashMap<>();

  /**
   * The hooks that detect a server without a profile, by class name. They are in the JDK's server
   * socket classes, so they are placed only if needed.
   */
  private final Map<String, String> listeners = new HashMap<>(4);

  private final Set<String> shortProfiles = new HashSet<>(0);

  /**
   * Adds the hooks from lines that {@link HookLineWriter#write} has written. Avoids a reader and
   * {@code StandardCharsets}, which would load 12 more classes.
   */
  @SuppressWarnings({"JdkObsolete", "StringCharset"}) // StandardCharsets would load more classes.
  public HookIndex read(InputStream index) throws IOException {
    var text = new String(index.readAllBytes(), "UTF-8");
    var from = 0;
    for (var to = text.indexOf('\n'); to >= 0; to = text.indexOf('\n', from)) {
      var line = text.substring(from, to);
      add(line, HookLine.isOfListener(line) ? listeners : linesByInternalName);
      from = to + 1;
    }
    return this;
  }

  /** Adds one hook, in the format of {@link HookLineWriter#write}. */
  public void add(String line) {
    add(line, linesByInternalName);
  }

  private void add(String line, Map<String, String> to) {
    if (HookLine.showsPresence(line)) {
      shortProfiles.add(HookLine.parse(line).profile());
    }
    var name = HookLine.internalName(line);
    var already = to.get(name);
    to.put(name, already == null ? line : already + '\n' + line);
  }

  /**
   * Removes a built-in profile's hooks because an operator's profile replaces it. Hooks that
   * capture an application's configuration stay, so that no opt-out is missed.
   */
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
    shortProfiles.clear();
    if (id.equals(UNKNOWN_SERVER)) {
      listeners.clear();
    }
    for (var line : all) {
      add(line);
    }
  }

  /** Returns the ids of the short profiles, which have no hook for their product's start. */
  public Set<String> shortProfiles() {
    return shortProfiles;
  }

  @Nullable String lines(String internalName) {
    return linesByInternalName.get(internalName);
  }

  @Nullable String linesOfListener(String internalName) {
    return listeners.get(internalName);
  }

  public List<Hook> startsOf(String profile) {
    var starts = new ArrayList<Hook>();
    for (var lines : linesByInternalName.values()) {
      for (var line : lines.split("\n", -1)) {
        var hook = HookLine.isOf(profile, line) ? HookLine.parse(line) : null;
        if (hook != null && hook.meaning() == Hook.Meaning.STARTED) {
          starts.add(hook);
        }
      }
    }
    return starts;
  }

  /** Returns the hooks of all profiles that capture an application's configuration. */
  public List<Hook> configurationHooks() {
    var hooks = new ArrayList<Hook>();
    for (var lines : linesByInternalName.values()) {
      for (var hook : parse(lines)) {
        if (hook.capturesConfiguration()) {
          hooks.add(hook);
        }
      }
    }
    return hooks;
  }

  static List<Hook> parse(String lines) {
    var hooks = new ArrayList<Hook>();
    for (var line : lines.split("\n", -1)) {
      hooks.add(HookLine.parse(line));
    }
    return hooks;
  }
}
