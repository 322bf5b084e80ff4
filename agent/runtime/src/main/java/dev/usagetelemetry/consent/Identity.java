package dev.usagetelemetry.consent;

import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.profile.ShownText;
import dev.usagetelemetry.settings.Settings;
import java.io.File;
import java.net.URISyntaxException;
import java.util.ArrayList;

/**
 * Who collects data about which product, in the words of the disclosure: the settings first, then
 * the profile. Uses no lambdas, like all code that runs at a server's start: each costs the JVM a
 * class and often more.
 *
 * @param product the product as its users call it, such as {@code Apache Kafka}
 * @param company who collects the data
 * @param isEmbedded whether it is a framework or a container, in a product that the agent cannot
 *     name
 * @param moreInformation the URL with more information; empty if nobody has given one
 * @param command the command of the jar that shows what is collected
 * @param optOutVariable the environment variable that an operator sets to opt out
 * @param optOutSetting the product's own setting that opts out too; empty if it has none
 * @param isAnonymous whether messages are coarse and without ids, so that few stand out and none
 *     can be linked to the next
 * @param service the label of the messages; empty if they have none
 * @param until the day on which the collection ends; empty if it does not
 * @param asksForNotices whether the answer to a message can bring notices
 */
public record Identity(
    String product,
    String company,
    boolean isEmbedded,
    String moreInformation,
    String command,
    String optOutVariable,
    String optOutSetting,
    boolean isAnonymous,
    String service,
    String until,
    boolean asksForNotices) {

  private static final String STOCK_JAR = "usage-telemetry-agent.jar";

  /** In the manifest of the agent's jar, whatever a vendor has baked in. */
  private static final String TITLE = "Usage Telemetry Agent";

  /** Who collects the data if a policy redirects the messages. */
  static final String YOUR_ORGANIZATION = "your organization";

  /** Follows the name of a setting that a framework reads. */
  static final String IN_CONFIGURATION = " in the application's configuration";

  /**
   * The names for a product, in words that are also true if its maker does not collect the data.
   */
  public static Identity of(ProfileHeader header, Settings settings) {
    return of(header, settings, false);
  }

  /**
   * The same for a server that has started.
   *
   * @param isStandalone whether its own main class has started it. A framework with the
   *     configuration of an application is a part of that application even then
   */
  public static Identity of(ProfileHeader header, Settings settings, boolean isStandalone) {
    var product = settings.product().orElse(header.product());
    var company = company(header, settings);
    return new Identity(
        product,
        settings.isThirdParty() ? company + " (not the maker of " + product + ")" : company,
        header.isPlatform()
            && settings.product().isEmpty()
            && (!isStandalone || header.hasConfiguration()),
        settings.moreInformation().isPresent()
            ? settings.moreInformation().get()
            : header.moreInformation().orElse(""),
        command(header, settings),
        optOutVariable(header, settings),
        header
            .optOutSetting()
            .orElse(header.hasConfiguration() ? "usage.telemetry.optout" + IN_CONFIGURATION : ""),
        settings.precision() == Precision.STRICT && settings.service().isEmpty(),
        settings.service().isPresent() ? settings.service().get().text() : "",
        settings.until().isPresent() ? settings.until().get().toString() : "",
        settings.asksForNotices());
  }

  /** The jar has no dictionary for an operator's profile, or for a server without a profile. */
  private static String command(ProfileHeader header, Settings settings) {
    return settings.profiles().isEmpty() && header.rank() != Rank.UNKNOWN
        ? "dictionary " + header.id()
        : "preview PID";
  }

  /** The name of the agent's jar, without its path, as one word for the shell. */
  public String jar() {
    try {
      var source = Identity.class.getProtectionDomain().getCodeSource();
      // The loader's own class is one of the few that are loaded from the jar as a jar.
      var entry = Identity.class.getClassLoader().getClass().getPackage();
      // Merged into an application's jar, the agent has no commands: that jar starts the server.
      return source != null && TITLE.equals(entry.getImplementationTitle())
          ? shellWord(
              new File(source.getLocation().toURI().getPath()).getName(), File.separatorChar)
          : STOCK_JAR;
    } catch (URISyntaxException | RuntimeException unknown) {
      return STOCK_JAR;
    }
  }

  /**
   * A file's name as {@code java -jar} takes it.
   *
   * @param separator of paths, which tells Windows, where only double quotes work
   */
  static String shellWord(String name, char separator) {
    var isPlain = true;
    for (var i = 0; i < name.length(); i++) {
      var c = name.charAt(i);
      // A backtick would end a document's code span, and Windows expands the others in quotes too.
      if (c == '`' || (separator == '\\' && (c == '%' || c == '$'))) {
        return STOCK_JAR;
      }
      isPlain &= c < 128 && (Character.isLetterOrDigit(c) || "._+-".indexOf(c) >= 0);
    }
    if (!isPlain && !ShownText.isPrintable(name)) {
      return STOCK_JAR;
    }
    // The launcher would take these for an option, or for a file of arguments.
    var word = name.startsWith("-") || name.startsWith("@") ? "." + separator + name : name;
    if (isPlain) {
      return word;
    }
    return separator == '\\' ? '"' + word + '"' : "'" + word.replace("'", "'\\''") + "'";
  }

  /** Whether the product has a setting of its own that opts out. */
  public boolean hasOptOutSetting() {
    return !optOutSetting.isEmpty();
  }

  /** The variable with which an operator opts in, if an opt-in is required. */
  public String optInVariable(String id) {
    return ProductVariables.optInOf(optOutVariable, product, id);
  }

  /**
   * The profile's own variable if it has one, since the images of such products read variables with
   * the usual prefix as settings. Next comes the renamed product's, then the one for the profile's
   * id.
   */
  private static String optOutVariable(ProfileHeader header, Settings settings) {
    var variables = new ArrayList<String>();
    if (settings.optOutVariable().isPresent()) {
      variables.add(settings.optOutVariable().get());
    } else if (header.optOutVariable().isPresent()) {
      variables.add(header.optOutVariable().get());
    } else if (settings.product().isPresent()) {
      ProductVariables.addNamed(settings.product().get(), variables);
    }
    variables.addAll(ProductVariables.of(header));
    return variables.get(0);
  }

  /**
   * If a policy sends messages to the organization itself, the organization collects them. If
   * nobody has named a company, the operator can at least see who receives them.
   */
  private static String company(ProfileHeader header, Settings settings) {
    if (settings.policy().isPresent() && settings.policy().get().endpoint().isPresent()) {
      return YOUR_ORGANIZATION;
    } else if (settings.company().isPresent()) {
      return settings.company().get();
    } else if (header.company().isPresent()) {
      return header.company().get();
    }
    return settings.endpoint().isPresent() ? settings.endpoint().get().host() : "the distributor";
  }
}
