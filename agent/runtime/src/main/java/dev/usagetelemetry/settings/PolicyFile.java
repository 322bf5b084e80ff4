package dev.usagetelemetry.settings;

import dev.usagetelemetry.file.FileWriters;
import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds an organization's policy file. The standard place comes first, so that an environment
 * variable cannot replace a policy; the variable is for images that cannot have the file.
 *
 * <p>An unreadable or invalid file keeps the agent off, and so does a variable that names a missing
 * file.
 */
public final class PolicyFile {

  static final String VARIABLE = "USAGE_TELEMETRY_POLICY";

  private PolicyFile() {}

  /**
   * Reads the policy in effect, if there is one.
   *
   * @param notes receives a log line for each list item that can never match
   * @param sources receives each file that was read
   */
  static Optional<Policy> read(ProcessValues process, List<LogText> notes, List<File> sources)
      throws BadSetting {
    if (process.property(Key.POLICY_PROPERTY) != null) {
      throw new BadSetting(
          "policy",
          Origin.of(Origin.Kind.PROPERTIES),
          "works only as the variable ".concat(VARIABLE));
    }
    // Do not detect macOS by os.name: the host application can change that property before the
    // agent reads the policy.
    var isMac = new File("/System/Library/CoreServices").isDirectory();
    return read(
        process.hasMachinePolicy()
            ? standardPlaces(File.separatorChar, isMac, process)
            : new File[0],
        process.variable(VARIABLE),
        notes,
        sources);
  }

  /**
   * Reads the policy as it is now. It keeps only the restrictions of an untrusted file, and must
   * not be called before a server has started.
   */
  public static Optional<Policy> current(ProcessValues process) throws BadSetting {
    var files = new ArrayList<File>(0);
    var policy = read(process, new ArrayList<>(0), files);
    return policy.isPresent() && isUntrusted(policy.get(), files)
        ? Optional.of(policy.get().restrictions())
        : policy;
  }

  /** Returns whether a policy redirects messages or opts in, but anybody could have written it. */
  static boolean isUntrusted(Policy policy, List<File> policyFiles) {
    for (File file : policyFiles) {
      if (policy.grants() && FileWriters.isWritableByAnybody(file)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the standard places of the policy file. On Windows, {@code C:\ProgramData} comes first
   * even if the variable {@code ProgramData} names another folder, since whoever starts a server
   * can change it.
   */
  static File[] standardPlaces(char separator, boolean isMac, ProcessValues process) {
    if (separator == '\\') {
      String data = process.variable("ProgramData");
      File usual = new File("C:\\ProgramData\\usage-telemetry\\policy.properties");
      return data == null || data.isBlank() || data.strip().equalsIgnoreCase("C:\\ProgramData")
          ? new File[] {usual}
          : new File[] {usual, new File(data.strip() + "\\usage-telemetry\\policy.properties")};
    }
    return new File[] {
      new File(
          isMac
              ? "/Library/Application Support/usage-telemetry/policy.properties"
              : "/etc/usage-telemetry/policy.properties")
    };
  }

  static Optional<Policy> read(
      File[] standard, @Nullable String named, List<LogText> notes, List<File> sources)
      throws BadSetting {
    Optional<Policy> policy = Optional.empty();
    for (File place : standard) {
      Presence presence = Presence.of(place);
      if (presence == Presence.THERE) {
        sources.add(place);
        Policy found = PolicyReader.read(place, Origin.of(Origin.Kind.POLICY_LOCATION), notes);
        policy = Optional.of(policy.isEmpty() ? found : policy.get().and(found));
      } else if (presence != Presence.NOT_THERE) {
        throw new BadSetting(
            "policy", Origin.of(Origin.Kind.POLICY_LOCATION), presence.description());
      }
    }
    // The standard policy file wins over the file that the variable names. On Windows any user can
    // create the standard file, so both are read, and nothing is sent if they differ.
    if (named == null || named.isBlank() || (policy.isPresent() && File.separatorChar != '\\')) {
      return policy;
    }
    File file = new File(named.strip());
    sources.add(file);
    Policy other = PolicyReader.read(file, Origin.of(Origin.Kind.ENVIRONMENT), notes);
    return Optional.of(policy.isEmpty() ? other : policy.get().and(other));
  }
}
