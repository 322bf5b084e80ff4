package dev.usagetelemetry.entry;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.IllegalClassFormatException;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Waits for a server: a transformer that looks up the name of each class that the JVM loads. In a
 * JVM that is not a server, the agent does nothing else.
 *
 * <p>In every JVM that has the agent attached, this class:
 *
 * <ol>
 *   <li>copies the system properties that are settings, without parsing them, since properties that
 *       a server sets later may only restrict the agent. Only three settings change what counts as
 *       a server: {@code profiles}, {@code product} and {@code config}.
 *   <li>puts the names of the hooked classes, a constant that the build writes, into a set.
 *   <li>creates the {@link IsolatedLoader}, which opens no file yet. A server may install a
 *       SecurityManager that would forbid this later.
 *   <li>registers itself, then checks once which classes are already loaded: AOT caches of JDK 24
 *       and newer link classes before premain, and a dynamic attach comes late.
 * </ol>
 *
 * <p>The agent wakes up on the current thread when a hooked class is loaded, or at once if one of
 * the three settings is set or this is a second copy of the agent. From then on this transformer
 * passes hooked classes to the {@link AwakeAgent}. It stays registered with the JVM, so that no
 * class is missed during the handover.
 *
 * <p>The JDK's server socket classes count as hooked if {@code unknown-servers} is set, or if a
 * distribution's defaults file exists and might set it. A JVM that never listens thus pays nothing
 * for that setting. A worker (a service without a port) is recognized only by its age, so with
 * {@code unknown-servers} this class also starts a {@link WorkerTimer}.
 *
 * <p>contributing/performance.md has what this costs, and contributing/decisions/0001 why it is
 * built this way.
 */
final class Dormant implements ClassFileTransformer {

  static final Set<String> SETTINGS = namesIn(HookedClasses.SETTINGS);

  private static final String PROPERTY_PREFIX = "usage.telemetry.";

  /** The file with a Linux distribution's default settings. {@code Settings} has the same path. */
  private static final String DEFAULTS_FILE = "/usr/share/usage-telemetry/defaults.properties";

  /** Nearly every server loads this class when it begins to listen, and hardly any tool does. */
  private static final String SERVER_CHANNEL = "sun/nio/ch/ServerSocketChannelImpl";

  private static final String UNKNOWN_SERVERS = "unknown-servers";
  private static final String WORKERS_CLASS = "dev.usagetelemetry.start.Workers";

  private static final int MAX_DEFAULTS_BYTES = 65_536;

  private final long startNanos = System.nanoTime();

  /**
   * The internal names of the classes that wake the agent; null if the agent must see every class.
   */
  private final Set<String> names;

  /** The JVM's command line, which begins with the main class. */
  private final String command = System.getProperty("sun.java.command", "");

  private final String arguments;
  private final List<String> allArguments;
  private final Map<String, String> properties;
  private final Instrumentation instrumentation;
  private final IsolatedLoader loader;
  private final boolean watchesListeners;
  private final boolean awaitsWorker;

  private volatile AwakeAgent agent;
  private volatile boolean woken;

  /**
   * The agent of a vendor's branded jar that was attached after this plain jar; null if there is
   * none.
   */
  private volatile BrandedCopy branded;

  private Dormant(String arguments, Instrumentation instrumentation, List<String> allArguments) {
    this.arguments = arguments;
    this.allArguments = allArguments;
    this.instrumentation = instrumentation;
    this.properties = currentProperties();
    this.names =
        allArguments.size() > 1 || hasServerSetting() ? null : namesIn(HookedClasses.NAMES);
    String variable = System.getenv("USAGE_TELEMETRY_UNKNOWN_SERVERS");
    String property = properties.get("usage.telemetry.unknown-servers");
    boolean hasDefaults = new File(DEFAULTS_FILE).exists();
    boolean isInArguments = arguments != null && arguments.contains(UNKNOWN_SERVERS);
    boolean isGiven = isSet(variable) || isSet(property) || isInArguments;
    this.watchesListeners = isGiven || hasDefaults;
    this.awaitsWorker =
        isGiven
            ? mayBeYes(variable)
                || mayBeYes(property)
                || (isInArguments && mayTurnOnUnknownServers(arguments.replace(',', '\n')))
            : hasDefaults && mayTurnOnUnknownServers(defaults());
    if (names != null && watchesListeners) {
      names.addAll(namesIn(HookedClasses.LISTENERS));
    }
    this.loader = new IsolatedLoader(Premain.ownJar());
  }

  /**
   * Registers the transformer. Wakes the agent at once if a setting, an earlier copy of the agent
   * or an already loaded class requires it.
   *
   * @param allArguments the arguments of each copy of the agent so far. A mistake in this copy's
   *     arguments keeps all copies off, so it has to be found before another copy sees a server
   */
  static Dormant watch(
      String arguments, Instrumentation instrumentation, List<String> allArguments) {
    Dormant dormant = new Dormant(arguments, instrumentation, allArguments);
    instrumentation.addTransformer(dormant, true);
    boolean awaitsWorker = dormant.awaitsWorker;
    if (dormant.names == null || dormant.hasMissedHookedClass()) {
      AwakeAgent agent = dormant.wakeUp();
      if (agent != null) {
        agent.retransformLoadedClasses();
      }
      // Ask the agent, which has parsed all settings by now, including those in a configuration
      // file.
      awaitsWorker = agent != null && agent.countsWorkers();
    }
    if (awaitsWorker) {
      WorkerTimer.start(dormant, dormant.startNanos);
    }
    return dormant;
  }

  /**
   * Notes that a vendor's branded jar was attached after this plain jar. From now on, this copy of
   * the agent runs only until a class of the vendor's product is loaded.
   */
  synchronized void standBy(BrandedCopy copy) {
    branded = copy;
    if (copy.claimsThisJvm()) {
      giveWay();
    } else if (agent != null) {
      agent.standBy();
    }
  }

  private synchronized void giveWay() {
    woken = true;
    instrumentation.removeTransformer(this);
    if (agent != null) {
      agent.giveWay();
      agent = null;
    }
  }

  /** Returns the agent, or null if it has not been woken yet or stays off. */
  AwakeAgent agentIfAwake() {
    return agent;
  }

  /** Returns the agent arguments of this copy, or an empty string if there are none. */
  String arguments() {
    return arguments == null ? "" : arguments;
  }

  /** Returns the system properties that are settings, as they were in premain. */
  Map<String, String> properties() {
    return properties;
  }

  /**
   * Returns the agent if it is awake, or wakes it if a policy labels this process as a service.
   * Otherwise returns null, and the agent stays asleep and silent.
   */
  @SuppressWarnings("unchecked") // Workers implements exactly this type.
  AwakeAgent wakeUpIfWorker() throws ReflectiveOperationException {
    if (woken) {
      return wakeUp();
    }
    // Workers is in the isolated class loader, so it can be called only through a JDK interface.
    BiPredicate<String, Map<String, String>> isThisProcessAWorker =
        (BiPredicate<String, Map<String, String>>)
            loader.loadClass(WORKERS_CLASS).getConstructor().newInstance();
    return isThisProcessAWorker.test(arguments, properties) ? wakeUp() : null;
  }

  /**
   * Returns whether these {@code key=value} lines might turn {@code unknown-servers} on. The guess
   * only decides whether to start the worker timer; the settings are parsed properly when the timer
   * fires.
   */
  private static boolean mayTurnOnUnknownServers(String lines) {
    for (String line : lines.split("\n", -1)) {
      int key = line.indexOf(UNKNOWN_SERVERS);
      if (key >= 0
          && line.lastIndexOf('#', key) < 0
          && mayBeYes(line.substring(key + UNKNOWN_SERVERS.length()))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a value contains a word that {@link Typed#saysYes} accepts, without loading
   * that class.
   */
  private static boolean mayBeYes(String value) {
    String lower = value == null ? "" : value.toLowerCase(Locale.ROOT);
    return lower.contains("true")
        || lower.contains("1")
        || lower.contains("yes")
        || lower.contains("on");
  }

  /**
   * Reads the ASCII characters of the distribution's defaults file, whether it is saved as UTF-8 or
   * as UTF-16.
   */
  private static String defaults() {
    StringBuilder text = new StringBuilder();
    if (new File(DEFAULTS_FILE).isFile()) {
      try (InputStream in = new FileInputStream(DEFAULTS_FILE)) {
        byte[] bytes = new byte[MAX_DEFAULTS_BYTES];
        for (int i = 0, length = in.read(bytes); i < length; i++) {
          if (bytes[i] > 0) {
            text.append((char) bytes[i]);
          }
        }
      } catch (IOException reportedOnceAServerIsSeen) {
        // An unreadable defaults file turns nothing on.
      }
    }
    return text.toString();
  }

  private static Map<String, String> currentProperties() {
    Map<String, String> properties = new HashMap<>(4);
    for (String setting : SETTINGS) {
      String name = PROPERTY_PREFIX.concat(setting);
      String value = System.getProperty(name);
      if (value != null) {
        properties.put(name, value);
      }
    }
    return properties;
  }

  /**
   * Returns whether a setting, the operator's or one built into a vendor's jar, changes what counts
   * as a server. The built-in list of hooked classes is then not enough.
   */
  private boolean hasServerSetting() {
    return isSet(System.getenv("USAGE_TELEMETRY_PROFILES"))
        || isSet(System.getenv("USAGE_TELEMETRY_PRODUCT"))
        || isSet(System.getenv("USAGE_TELEMETRY_CONFIG"))
        || isSet(properties.get("usage.telemetry.profiles"))
        || isSet(properties.get("usage.telemetry.product"))
        || isSet(properties.get("usage.telemetry.config"))
        || (arguments != null && EarlyArguments.haveServerSetting(arguments))
        || HookedClasses.NAMES.length() == 1;
  }

  private static boolean isSet(String value) {
    return value != null && !value.trim().isEmpty();
  }

  /** Splits a constant into names. The constant's first character is the separator. */
  private static Set<String> namesIn(String constant) {
    char separator = constant.charAt(0);
    Set<String> names = new HashSet<>(256);
    int from = 1;
    for (int to = constant.indexOf(separator, from);
        to >= 0;
        to = constant.indexOf(separator, from)) {
      names.add(constant.substring(from, to));
      from = to + 1;
    }
    names.add(constant.substring(from));
    return names;
  }

  private boolean hasMissedHookedClass() {
    for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
      // Of the boot loader's hundreds of classes, only the server socket classes can be hooked.
      if ((watchesListeners || loaded.getClassLoader() != null)
          && names.contains(loaded.getName().replace('.', '/'))) {
        return true;
      }
    }
    return false;
  }

  @Override
  public byte[] transform(
      ClassLoader loader,
      String internalName,
      Class<?> redefined,
      ProtectionDomain domain,
      byte[] classFile)
      throws IllegalClassFormatException {
    if (branded != null && branded.claims(internalName)) {
      giveWay();
      return null;
    }
    // Never instrument the agent's own classes: a profile could then read the endpoint's secret
    // from the settings.
    if (loader == this.loader) {
      return null;
    }
    AwakeAgent awake = agent;
    if (awake != null && loader != null) {
      awake.noteClassLoader(loader);
    }
    if (internalName == null
        || (names != null && !names.contains(internalName) && !productListens(internalName))) {
      return null;
    }
    if (awake == null) {
      awake = wakeUp();
    }
    return awake == null
        ? null
        : awake.transform(loader, internalName, redefined, domain, classFile);
  }

  /**
   * Returns whether loading this class shows that a known product is about to open a server socket.
   * The product may be of a version whose start no hook detects, which the agent has to log.
   */
  private boolean productListens(String internalName) {
    if (!internalName.equals(SERVER_CHANNEL)) {
      return false;
    } else if (agent != null) {
      return true;
    }
    for (String code : namesIn(HookedClasses.OWN_CODE)) {
      if (command.startsWith(code)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Starts the agent on the first call. Returns null while the agent's own classes are still
   * loading, and if the agent stays off.
   */
  private synchronized AwakeAgent wakeUp() {
    if (!woken) {
      woken = true;
      AwakeAgent started =
          new Awakening(this, loader, arguments, allArguments, properties, instrumentation).start();
      if (started == null) {
        instrumentation.removeTransformer(this);
      } else if (branded != null) {
        started.standBy();
      }
      agent = started;
    }
    return agent;
  }
}
