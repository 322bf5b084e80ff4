package dev.usagetelemetry.settings;

import dev.usagetelemetry.file.FileWriters;
import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.ServiceLabel;
import java.io.File;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of vendor and operator. If a value is empty, the profile or a default applies.
 *
 * <p>A few values can become stricter while the server runs ({@link LateSettings}), so do not keep
 * them from one message to the next. No value ever becomes less strict.
 */
public final class Settings {

  /** No setting can change this path, since that would bypass a distribution's defaults. */
  private static final String DEFAULTS = "/usr/share/usage-telemetry/defaults.properties";

  private final @Nullable Endpoint endpoint;
  private final @Nullable String product;
  private final @Nullable String company;
  private final @Nullable String moreInformation;
  private final @Nullable String optOutVariable;
  private final List<File> profiles;
  private final @Nullable Duration firstReport;
  private final @Nullable Duration interval;
  private final @Nullable String version;
  private volatile Precision precision;
  private final @Nullable String rotation;
  private final @Nullable File ledger;
  private final @Nullable Policy policy;
  private final @Nullable String service;
  private final List<File> policyFiles = new ArrayList<>(0);
  private @Nullable Boolean isPolicyUntrusted;
  private final ConsoleMode console;
  private final @Nullable File debug;
  private volatile Ids ids;
  private volatile @Nullable LocalDate until;
  private volatile boolean hasReceipt;
  private final boolean isThirdParty;
  private volatile boolean countsUnknownServers;
  private volatile boolean asksForNotices;
  private volatile @Nullable String supportEnds;
  private final boolean isBranded;
  private final List<String> brandedFor;
  private final @Nullable Format format;
  private final List<HeaderField> headers;
  private final @Nullable Duration spread;
  private final Statements statements;

  private Settings(Statements statements, ProcessValues process, Map<String, String> brand)
      throws BadSetting {
    SettingsReader reader = new SettingsReader(statements);
    reader.requireClearConsent();
    endpoint = reader.endpoint().orElse(null);
    product = reader.text(Key.PRODUCT).orElse(null);
    company = reader.text(Key.COMPANY).orElse(null);
    moreInformation = reader.webPage().orElse(null);
    optOutVariable = reader.variable().orElse(null);
    profiles = List.copyOf(reader.files(Key.PROFILES));
    firstReport = reader.duration(Key.FIRST_REPORT).orElse(null);
    interval = reader.duration(Key.INTERVAL).orElse(null);
    version = reader.version().orElse(null);
    precision = reader.precision();
    rotation = reader.text(Key.ROTATION).orElse(null);
    ledger = reader.file(Key.LEDGER).orElse(null);
    policy = PolicyFile.read(process, statements.notes(), policyFiles).orElse(null);
    service =
        policy == null || policy.serviceFrom().isEmpty()
            ? null
            : process.variable(policy.serviceFrom());
    console = reader.console();
    debug = reader.file(Key.DEBUG).orElse(null);
    ids = reader.ids();
    until = reader.until().orElse(null);
    hasReceipt = reader.isOn(Key.RECEIPT);
    isThirdParty = reader.isOn(Key.THIRD_PARTY);
    countsUnknownServers = reader.isOn(Key.UNKNOWN_SERVERS);
    asksForNotices = reader.isOn(Key.NOTICES) && !reader.isOffByAnOperator(Key.NOTICES);
    supportEnds = reader.isOffByAnOperator(Key.NOTICES) ? null : brand.get(Brand.SUPPORT_ENDS);
    isBranded = !brand.isEmpty();
    brandedFor = Brand.productsOf(brand);
    format = SettingsReader.format(statements.inEffectForEndpoint(Key.FORMAT, brand)).orElse(null);
    headers =
        List.copyOf(SettingsReader.headers(statements.inEffectForEndpoint(Key.HEADERS, brand)));
    spread = reader.duration(Key.SPREAD).orElse(null);
    this.statements = statements;
  }

  /**
   * Reads all settings.
   *
   * @param arguments what follows {@code -javaagent:JAR=}, null if there is nothing
   * @param brand the result of {@link Brand#read}
   * @throws BadSetting on the first one that cannot be used
   */
  public static Settings read(
      @Nullable String arguments, ProcessValues process, Map<String, String> brand)
      throws BadSetting {
    return read(arguments, process, brand, new File(DEFAULTS));
  }

  static Settings read(
      @Nullable String arguments, ProcessValues process, Map<String, String> brand, File defaults)
      throws BadSetting {
    return new Settings(new Statements(arguments, process, brand, defaults), process, brand);
  }

  /** Sets the values that {@link LateSettings} has made stricter. */
  void restrict(Precision coarser, Ids shorter, @Nullable LocalDate earlier) {
    precision = coarser;
    ids = shorter;
    until = earlier;
  }

  /** Turns a switch off, and returns whether the key names one that restricts when it is off. */
  boolean turnOff(String key) {
    if (key.equals(Key.RECEIPT)) {
      hasReceipt = false;
    } else if (key.equals(Key.NOTICES)) {
      asksForNotices = false;
      supportEnds = null;
    } else if (key.equals(Key.UNKNOWN_SERVERS)) {
      countsUnknownServers = false;
    } else {
      return false;
    }
    return true;
  }

  /** Where messages are posted; empty: nothing is sent. */
  public Optional<Endpoint> endpoint() {
    return Optional.ofNullable(endpoint);
  }

  /** The product, as the disclosure names it. */
  public Optional<String> product() {
    return Optional.ofNullable(product);
  }

  /** Who collects the data, as the disclosure names it. */
  public Optional<String> company() {
    return Optional.ofNullable(company);
  }

  /** An {@code http} or {@code https} URL with more information. */
  public Optional<String> moreInformation() {
    return Optional.ofNullable(moreInformation);
  }

  /** The environment variable with which the operator opts out. */
  public Optional<String> optOutVariable() {
    return Optional.ofNullable(optOutVariable);
  }

  /** Files or folders with additional profiles, not yet read. */
  public List<File> profiles() {
    return profiles;
  }

  /** From the server's start to the first message; empty: one hour. */
  public Optional<Duration> firstReport() {
    return Optional.ofNullable(firstReport);
  }

  /** From one message to the next; empty: 24 hours. */
  public Optional<Duration> interval() {
    return Optional.ofNullable(interval);
  }

  /** The version of a product that does not state its own. */
  public Optional<String> version() {
    return Optional.ofNullable(version);
  }

  /** How exact the values in a message are. */
  public Precision precision() {
    return precision;
  }

  /** Any text; changing it changes all pseudonyms at once. */
  public Optional<String> rotation() {
    return Optional.ofNullable(rotation);
  }

  /** The file that keeps every message. */
  public Optional<File> ledger() {
    return Optional.ofNullable(ledger);
  }

  /** Whether the organization's policy switches the agent off. */
  public boolean isOffByPolicy() {
    return policy != null && policy.isOff();
  }

  /**
   * The organization's policy. If any local user could have written it, only what it forbids. Not
   * to be asked before a server has started.
   */
  public Optional<Policy> policy() {
    return policy != null && hasUntrustedPolicy()
        ? Optional.of(policy.restrictions())
        : Optional.ofNullable(policy);
  }

  /** Whether the policy would redirect or say yes, but any local user could have written it. */
  public synchronized boolean hasUntrustedPolicy() {
    if (policy == null || !policy.grants()) {
      return false;
    } else if (isPolicyUntrusted == null) {
      isPolicyUntrusted = false;
      for (File file : policyFiles) {
        isPolicyUntrusted |= FileWriters.mayBeAnybody(file);
      }
    }
    return isPolicyUntrusted;
  }

  /** The label that a trusted policy asks for. Not to be asked before a server has started. */
  public Optional<ServiceLabel> service() {
    return service == null || hasUntrustedPolicy() ? Optional.empty() : ServiceLabel.in(service);
  }

  /** Whether lines go to the console as well. */
  public ConsoleMode console() {
    return console;
  }

  /** The file for the errors that the agent hides. */
  public Optional<File> debug() {
    return Optional.ofNullable(debug);
  }

  /** How long the ids in messages last. */
  public Ids ids() {
    return ids;
  }

  /** The first day, in UTC, on which nothing is sent. */
  public Optional<LocalDate> until() {
    return Optional.ofNullable(until);
  }

  /** Whether each message has its own random id. */
  public boolean hasReceipt() {
    return hasReceipt;
  }

  /** Whether somebody other than the maker of the product collects the data. */
  public boolean isThirdParty() {
    return isThirdParty;
  }

  /** Whether a JVM that serves reports even if no profile knows it. */
  public boolean countsUnknownServers() {
    return countsUnknownServers;
  }

  /** Whether a process without a port may count. A vendor's jar is for its own products. */
  public boolean countsWorkers() {
    return countsUnknownServers && brandedFor.isEmpty();
  }

  /** Whether a message asks for notices in return. */
  public boolean asksForNotices() {
    return asksForNotices;
  }

  /**
   * The first day without support, as the vendor's jar writes it; empty if an operator has turned
   * notices off.
   */
  public Optional<String> supportEnds() {
    return Optional.ofNullable(supportEnds);
  }

  /** Whether the agent runs from a vendor's jar. */
  public boolean isBranded() {
    return isBranded;
  }

  /** The ids of the profiles that a vendor's jar is for; empty: for all. */
  public List<String> brandedFor() {
    return brandedFor;
  }

  /** The format in which messages are posted. */
  public Format format() {
    return format == null ? Format.JSON : format;
  }

  /** The header fields that the endpoint asks for. */
  public List<HeaderField> headers() {
    return headers;
  }

  /** A random part of it is added once, before the second message. */
  public Optional<Duration> spread() {
    return Optional.ofNullable(spread);
  }

  /** All that these settings come from, with what it says about consent. */
  public Statements statements() {
    return statements;
  }
}
