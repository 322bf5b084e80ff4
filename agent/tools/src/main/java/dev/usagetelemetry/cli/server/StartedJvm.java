package dev.usagetelemetry.cli.server;

import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A JVM that a user's command has started, as Linux shows it from outside.
 *
 * @param change what the command has done with what we gave it
 * @param agents the jars that its options attach
 * @param mayWriteLedger false if it does not know our ledger, or runs as another user
 * @param hasLostProfiles whether it lacks the variable with which the user names a profile
 * @param hasOptOutVariable whether it is opted out even without the mark
 */
record StartedJvm(
    Change change,
    Set<AgentCopy> agents,
    boolean mayWriteLedger,
    boolean hasLostProfiles,
    boolean hasOptOutVariable) {

  /** What keeps a JVM from writing its first message into our ledger at once. */
  enum Change {
    /** Nothing that can be seen. */
    NONE(""),
    ENVIRONMENT_CLEARED("clears the environment (env -i, su -, sudo) with JAVA_TOOL_OPTIONS in it"),
    TOOL_OPTIONS_REMOVED("removes JAVA_TOOL_OPTIONS"),
    TOOL_OPTIONS_REPLACED("overwrites JAVA_TOOL_OPTIONS"),
    USER("runs it as another user"),
    LEDGER("changes the setting ledger"),
    FIRST_REPORT("changes the setting first-report");

    private final String words;

    Change(String words) {
      this.words = words;
    }

    /** Words to append to what it causes; empty for {@link #NONE}. */
    String since() {
      return this == NONE ? "" : ", since the command " + words;
    }
  }

  static final String PROFILES = "USAGE_TELEMETRY_PROFILES";

  private static final Pattern LAUNCHER = Pattern.compile("(.*[/\\\\])?javaw?(\\.exe)?");

  /** The JVM's three ways to attach a jar, up to its path. */
  private static final String ATTACHING =
      "(?:-javaagent:|-agentlib:instrument=|-agentpath:[^=]*instrument\\.\\w+=)";

  private static final Pattern AGENT = Pattern.compile(ATTACHING + "([^=]+).*");
  private static final Pattern QUOTED_WORD = Pattern.compile("(?:[^\\s\"']|\"[^\"]*\"|'[^']*')++");

  private static final List<String> OPTION_VARIABLES =
      List.of(TrialSettings.TOOL_OPTIONS, "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** By its program's name, or by its libraries for a launcher such as jsvc. */
  static boolean isJvm(ProcessHandle process) {
    var files = ProcessFiles.of(process);
    return process.info().command().filter(LAUNCHER.asMatchPredicate()).isPresent()
        || files.text("comm").orElse("").equals("java\n")
        || files.text("maps").orElse("").contains("/libjvm.so");
  }

  /** Looks at a JVM that should have these settings. */
  static StartedJvm of(ProcessHandle process, TrialSettings settings) {
    var files = ProcessFiles.of(process);
    var variables = files.variables();
    var options = new ArrayList<>(files.commandLine());
    var isOfAnotherUser =
        files.user().isPresent() && !files.user().equals(ProcessFiles.own().user());
    if (variables.isEmpty()) {
      var agents = agentsIn(options, files);
      agents.add(AgentCopy.UNREADABLE);
      var change = isOfAnotherUser ? Change.USER : Change.NONE;
      return new StartedJvm(change, agents, !isOfAnotherUser, false, false);
    }
    var found = variables.get();
    OPTION_VARIABLES.forEach(name -> options.addAll(words(found.getOrDefault(name, ""))));
    var change = changeIn(found, options, settings);
    return new StartedJvm(
        change == Change.NONE && isOfAnotherUser ? Change.USER : change,
        agentsIn(options, files),
        !isOfAnotherUser && keepsLedger(found, options, settings),
        System.getenv(PROFILES) != null
            && !found.containsKey(PROFILES)
            && !sets("profiles", options),
        "true".equals(found.get(Trial.OPT_OUT)));
  }

  private static boolean keepsLedger(
      Map<String, String> variables, List<String> options, TrialSettings settings) {
    return settings.isKeptIn(variables, TrialSettings.LEDGER) && !sets("ledger", options);
  }

  private static Change changeIn(
      Map<String, String> variables, List<String> options, TrialSettings settings) {
    var toolOptions = variables.get(TrialSettings.TOOL_OPTIONS);
    if (toolOptions == null) {
      return variables.containsKey(TrialSettings.LEDGER)
          ? Change.TOOL_OPTIONS_REMOVED
          : Change.ENVIRONMENT_CLEARED;
    } else if (!words(toolOptions).contains(settings.agent())) {
      return Change.TOOL_OPTIONS_REPLACED;
    } else if (!keepsLedger(variables, options, settings)) {
      return Change.LEDGER;
    }
    return settings.isKeptIn(variables, TrialSettings.FIRST_REPORT)
            && !sets("first-report", options)
        ? Change.NONE
        : Change.FIRST_REPORT;
  }

  /** An argument of the agent and a system property both win over our variable. */
  private static boolean sets(String key, List<String> options) {
    var setting = "(" + ATTACHING + ".*[=,]|-Dusage\\.telemetry\\.)" + key + "=.*";
    return options.stream().anyMatch(option -> option.matches(setting));
  }

  /** Splits a variable as the JVM does. */
  static List<String> words(String options) {
    return QUOTED_WORD
        .matcher(options)
        .results()
        .map(word -> word.group().replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2"))
        .toList();
  }

  private static Set<AgentCopy> agentsIn(List<String> options, ProcessFiles files) {
    var agents = EnumSet.noneOf(AgentCopy.class);
    for (var option : options) {
      var agent = AGENT.matcher(option);
      if (agent.matches()) {
        agents.add(copyAt(agent.group(1), files));
      } else if (option.startsWith("@") || option.startsWith("-XX:VMOptionsFile=")) {
        agents.add(AgentCopy.UNREADABLE);
      }
    }
    // Such a launcher may take the options from a file of its own.
    if (options.isEmpty() || !LAUNCHER.matcher(options.get(0)).matches()) {
      agents.add(AgentCopy.UNREADABLE);
    }
    return agents;
  }

  private static AgentCopy copyAt(String jar, ProcessFiles files) {
    try {
      return AgentCopy.in(files.path("cwd").resolve(jar));
    } catch (InvalidPathException notInOurLocale) {
      return AgentCopy.UNREADABLE;
    }
  }

  /** Whether one of its options is known to attach this agent. */
  boolean hasAgent() {
    return agents.contains(AgentCopy.KNOWS_THE_MARK) || agents.contains(AgentCopy.IGNORES_THE_MARK);
  }

  /** Whether it may have this agent. Only asking it can tell. */
  boolean mayHaveAgent() {
    return change == Change.NONE || hasAgent() || agents.contains(AgentCopy.UNREADABLE);
  }

  /** Whether it has an agent that nothing has opted out. */
  boolean couldSend() {
    return agents.contains(AgentCopy.IGNORES_THE_MARK) && !hasOptOutVariable;
  }
}
