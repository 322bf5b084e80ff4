package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.OperatorsProfiles;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets {@code preview} and {@code verify} use a profile with {@code subtypes of ...} or {@code
 * methods with ...}. The agent reads only expanded lists, so this class expands them as {@code
 * brand} would, from the class path of the user's command.
 */
final class TrialProfiles {

  /** If a JVM has opened no new jar for this long, its class path counts as complete. */
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(10);

  private static final Duration PROBE_TIMEOUT = Duration.ofMinutes(3);

  private final Trial trial;
  private final String agent;
  private final Path folder;

  /** The settings of the user's command; empty if one is invalid, which the agent then reports. */
  private final Optional<Settings> given;

  private final List<File> files;
  private final boolean isTyped;

  private final Map<File, NamedProfile> finished = new HashMap<>();

  /** The setting {@code profiles} that names the copies; empty if there are none. */
  private String copies = "";

  private List<Path> lastClassPath = List.of();
  private long lastChangeNanos;
  private Command.@Nullable Failed lastFailure;

  /**
   * Finds the profiles of the user's command.
   *
   * @param agent the JVM option that attaches the agent, without arguments
   * @param folder the folder for expanded copies
   * @param typed the files of the option {@code --profile}, which replace the setting {@code
   *     profiles}
   */
  TrialProfiles(Trial trial, String agent, Path folder, List<File> typed) {
    this.trial = trial;
    this.agent = agent;
    this.folder = folder;
    this.given = settingsOf(trial.command());
    this.isTyped = !typed.isEmpty();
    this.files = isTyped ? typed : given.map(TrialProfiles::profilesIn).orElse(List.of());
  }

  /**
   * Returns the JVM option that attaches the agent. If a user's profile has {@code subtypes of ...}
   * or {@code methods with ...}, the option names a copy in which these are expanded.
   *
   * @throws Command.Failed if expanding fails
   */
  String agentOption() throws IOException, InterruptedException {
    var typedTexts = new HashMap<File, NamedProfile>();
    if (isTyped) {
      // A copy also serves a path with a comma, which the agent's arguments cannot hold.
      for (var file : files) {
        if (!asksForLists(file)) {
          typedTexts.put(file, NamedProfile.of(file.getPath()));
        }
      }
    }
    var hasLists = files.stream().anyMatch(TrialProfiles::asksForLists);
    if (hasLists) {
      expandLists();
    }
    finished.putAll(typedTexts);
    copies = hasLists || isTyped ? writeCopies() : "";
    return copies.isEmpty() ? agent : agent + "=profiles=" + copies;
  }

  /**
   * Returns the variable that gives the same profiles to a vendor's jar in a start script, which
   * does not read the arguments of {@link #agentOption}. Call that method first.
   */
  Map<String, String> variables() {
    return copies.isEmpty() ? Map.of() : Map.of("USAGE_TELEMETRY_PROFILES", copies);
  }

  /**
   * Returns whose message the user expects. Call {@link #agentOption} first, to expand the lists.
   */
  TrialGoal goal() {
    var branded = BuiltIn.named();
    var byId = new HashMap<String, Profile>();
    branded.forEach(id -> byId.put(id, NamedProfile.read(id)));
    try {
      for (var file : files) {
        var expanded = finished.get(file);
        var profile =
            expanded == null ? NamedProfile.read(file.getAbsolutePath()) : expanded.profile();
        byId.put(profile.id(), profile);
      }
    } catch (Command.Failed reportedByTheAgent) {
      byId.clear();
    }
    var products =
        byId.values().stream().filter(each -> each.rank() != Profile.Rank.COMPONENT).toList();
    return new TrialGoal(
        products.size() == 1 ? Optional.of(products.get(0)) : Optional.empty(),
        branded.isEmpty() && given.flatMap(Settings::product).isPresent());
  }

  private static boolean asksForLists(File profile) {
    return NamedProfile.asksForLists(profile.getPath());
  }

  private static Optional<Settings> settingsOf(TypedCommand command) {
    var properties = new HashMap<String, String>();
    for (var word : command.words()) {
      if (word.startsWith("-Dusage.telemetry.") && word.contains("=")) {
        var equals = word.indexOf('=');
        properties.put(word.substring("-D".length(), equals), word.substring(equals + 1));
      }
    }
    try {
      return Optional.of(
          Settings.read(null, new ProcessValues.OfThisProcess(properties), Brand.read()));
    } catch (BadSetting reportedByTheAgent) {
      return Optional.empty();
    }
  }

  private static List<File> profilesIn(Settings settings) {
    try {
      return OperatorsProfiles.files(settings.profiles());
    } catch (BadSetting reportedByTheAgent) {
      return List.of();
    }
  }

  private void expandLists() throws IOException, InterruptedException {
    var words = trial.command().words();
    if (!makeLists(LaunchClassPath.named(words, System.getenv(), Path.of("").toAbsolutePath()))) {
      makeListsFromRunningJvm();
    }
  }

  /**
   * Writes copies of the profiles that were read or expanded. Returns the paths of all profiles to
   * use, as a value for the setting {@code profiles}.
   */
  private String writeCopies() throws IOException {
    var paths = new ArrayList<String>();
    for (var file : files) {
      var profile = finished.get(file);
      var path = file.toPath().toAbsolutePath();
      if (profile != null) {
        profile.notes().forEach(note -> trial.say(file + ": " + note));
        path = Files.writeString(folder.resolve(paths.size() + ".json"), profile.text());
      }
      paths.add(path.toString());
    }
    return String.join(File.pathSeparator, paths);
  }

  /**
   * Tries to expand the profiles' lists of subtypes and methods from this class path, and returns
   * whether that has worked. False for an empty or unchanged class path.
   */
  private boolean makeLists(List<Path> classPath) {
    if (classPath.isEmpty() || classPath.equals(lastClassPath)) {
      return false;
    }
    lastClassPath = classPath;
    try {
      for (var file : files) {
        if (asksForLists(file)) {
          finished.put(file, NamedProfile.of(file.getPath(), List.of(classPath)));
        }
      }
      return true;
    } catch (Command.Failed notYet) {
      finished.clear();
      lastFailure = notYet;
      return false;
    } finally {
      lastChangeNanos = System.nanoTime();
    }
  }

  /**
   * Runs the user's command until its JVM has opened enough jars to expand the profiles' lists of
   * subtypes and methods. There is no other way to learn a script's class path.
   *
   * @throws Command.Failed if they cannot be expanded
   */
  private void makeListsFromRunningJvm() throws IOException, InterruptedException {
    Progress.show("Starting the server once, to find its classes");
    var builder = new ProcessBuilder(trial.command().words()).redirectErrorStream(true);
    var output = folder.resolve("output.txt");
    var process = trial.start(builder.redirectOutput(output.toFile()));
    var settings = new TrialSettings(agent, folder.resolve("ledger.json"));
    var search = new ServerSearch(process, settings, ServerSearch.Way.LEDGER);
    lastChangeNanos = System.nanoTime();
    try {
      process.letRunUntil(() -> isDecided(process, search), PROBE_TIMEOUT);
    } finally {
      Progress.done();
      process.end();
    }
    if (finished.isEmpty()) {
      throw lastFailure != null
          ? lastFailure
          : new Command.Failed(
              "the profile asks for a list, and the command has not shown the server's classes; its"
                  + " output is in "
                  + output
                  + "\nGive the command that starts the JVM, with its class path.");
    }
  }

  private boolean isDecided(StartedCommand process, ServerSearch search) {
    search.poll();
    var classPath =
        process.processes().stream()
            .filter(StartedJvm::isJvm)
            .flatMap(jvm -> LaunchClassPath.of(ProcessFiles.of(jvm)).stream())
            .distinct()
            .toList();
    return makeLists(classPath)
        || search.reasonToEnd().isPresent()
        || (lastFailure != null && System.nanoTime() - lastChangeNanos > QUIET_PERIOD.toNanos());
  }
}
