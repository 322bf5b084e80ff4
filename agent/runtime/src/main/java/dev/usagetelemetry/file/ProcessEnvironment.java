package dev.usagetelemetry.file;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Checks whether the environment of this process can be read at all; if not, the agent assumes an
 * opt-out.
 *
 * <p>The JVM decodes it with its default charset (JDK 17) or the platform's (18 and newer). With
 * {@code -Dfile.encoding=UTF-16} on JDK 17 each variable is garbled, so an opt-out variable would
 * not be found.
 *
 * @param entries the raw {@code NAME=value} entries, each after a zero byte; empty if the system
 *     does not show them
 */
public record ProcessEnvironment(Charset charset, Set<String> names, String entries) {

  private static final String PROBE = "TELEMETRY_OPTOUT=1";

  public static ProcessEnvironment ofThisProcess() {
    return new ProcessEnvironment(decodedWith(), System.getenv().keySet(), stored());
  }

  /** Reads the raw environment on Linux; empty on other systems. */
  private static String stored() {
    try (var in = new FileInputStream("/proc/self/environ")) {
      return '\0' + new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException | SecurityException notShown) {
      return "";
    }
  }

  /**
   * Returns whether the environment has a variable more than once, with different first and last
   * values. The JVM sees the first and a shell the last, so nobody can know which was meant.
   */
  public boolean hasConflictingValues(String name) {
    var entry = '\0' + name + '=';
    var first = entries.indexOf(entry);
    var last = entries.lastIndexOf(entry);
    return first != last && !valueAt(first).equals(valueAt(last));
  }

  private String valueAt(int entry) {
    var end = entries.indexOf('\0', entry + 1);
    return end < 0 ? entries.substring(entry) : entries.substring(entry, end);
  }

  private static Charset decodedWith() {
    return Runtime.version().feature() < 18
        ? Charset.defaultCharset()
        : Charset.forName(System.getProperty("sun.jnu.encoding", "US-ASCII"));
  }

  /**
   * Throws an {@code IllegalStateException} if the JVM has decoded the environment so wrongly that
   * variables cannot be found by name.
   */
  public void requireDecoded() {
    if (!keepsAscii() || !hasAsciiName()) {
      throw new IllegalStateException("the environment cannot be decoded");
    }
  }

  private boolean keepsAscii() {
    var bytes = PROBE.getBytes(charset);
    if (bytes.length != PROBE.length()) {
      return false;
    }
    for (var i = 0; i < bytes.length; i++) {
      if (bytes[i] != PROBE.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether any variable has an ASCII name, or there are no variables. Shells, service
   * managers and containers always set such a name.
   */
  private boolean hasAsciiName() {
    for (var name : names) {
      if (isAscii(name)) {
        return true;
      }
    }
    return names.isEmpty();
  }

  private static boolean isAscii(String name) {
    for (var i = 0; i < name.length(); i++) {
      if (name.charAt(i) <= ' ' || name.charAt(i) >= 0x7f) {
        return false;
      }
    }
    return true;
  }
}
