package dev.usagetelemetry.consent;

import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.profile.ShownText;
import dev.usagetelemetry.settings.Settings;
import java.io.File;
import java.net.URISyntaxException;
import java.util.ArrayList;

/**
 * Who collects data about which product, in the words of the disclosure. Uses no lambdas, since
 * each would cost a starting server at least one class.
 *
 * @param product the product as its users call it, such as {@code Apache Kafka}
 * @param company who collects the data; empty if neither a company nor an endpoint is set
 * @param isEmbedded whether the product is a framework or a container inside an application that
 *     the agent cannot name
 * @param moreInformation a URL; empty if there is none
 * @param command the command of the jar that shows what is collected
 * @param optOutSetting the product's own setting that opts out too; empty if it has none
 * @param isAnonymous whether messages are coarse, without ids and without a configured header
 *     field, so that few stand out and none can be linked to the next
 * @param service the service label of the messages; empty if they have none
 * @param headerFields the names of the configured header fields, as in "the header field X-Token";
 *     empty if there are none
 * @param until the day on which the collection ends; empty if it does not end
 * @param asksForNotices whether the endpoint's response can bring notices, such as advisories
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
    String headerFields,
    String until,
    boolean asksForNotices) {

  private static final String STOCK_JAR = "usage-telemetry-agent.jar";

  /**
   * The {@code Implementation-Title} in the manifest of the agent's jar, also if a vendor has
   * branded it.
   */
  private static final String TITLE = "Usage Telemetry Agent";

  static final String YOUR_ORGANIZATION = "your organization";

  /**
   * The words that the disclosure appends to the name of a setting from an application's
   * configuration.
   */
  static final String IN_CONFIGURATION = " in the application's configuration";

  public static Identity of(ProfileHeader header, Settings settings) {
    return of(header, settings, false);
  }

  /**
   * Returns the facts for the telemetry announcement (product, company, opt-out).
   *
   * @param isStandalone whether the product's own main class has started it, so that a framework or
   *     a container is not described as part of another server; ignored for one with application
   *     configurations, such as Spring Boot
   */
  public static Identity of(ProfileHeader header, Settings settings, boolean isStandalone) {
    var product = settings.product().orElse(header.product());
    var company = company(header, settings);
    var headers = isRedirected(settings) ? settings.policy().get().headers() : settings.headers();
    return new Identity(
        product,
        settings.isThirdParty() && !company.isEmpty()
            ? company + " (not the maker of " + product + ")"
            : company,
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
            .orElse(
                header.hasConfiguration() ? "usage.telemetry.optout=true" + IN_CONFIGURATION : ""),
        settings.precision() == Precision.STRICT
            && settings.service().isEmpty()
            && headers.isEmpty(),
        settings.service().isPresent() ? settings.service().get().text() : "",
        headers.isEmpty() ? "" : HeaderField.describe(headers),
        settings.until().isPresent() ? settings.until().get().toString() : "",
        settings.asksForNotices());
  }

  /**
   * Returns the command that shows what is collected: {@code dictionary}, which documents built-in
   * profiles, or {@code preview} if the settings name any custom profiles or the server has no
   * profile.
   */
  private static String command(ProfileHeader header, Settings settings) {
    return settings.profiles().isEmpty() && header.rank() != Rank.UNKNOWN
        ? "dictionary " + header.id()
        : "preview PID";
  }

  /**
   * Returns the file name of the agent's jar, quoted for a shell if necessary; the standard name if
   * the real one is unknown or unusable.
   */
  public String jar() {
    try {
      var source = Identity.class.getProtectionDomain().getCodeSource();
      // Get the package of the agent's class loader to read the jar's title: most other packages of
      // the agent are loaded without the manifest.
      var entry = Identity.class.getClassLoader().getClass().getPackage();
      // Use the standard name if the agent was merged into an application's jar, since java -jar
      // would start that application.
      return source != null && TITLE.equals(entry.getImplementationTitle())
          ? shellWord(
              new File(source.getLocation().toURI().getPath()).getName(), File.separatorChar)
          : STOCK_JAR;
    } catch (URISyntaxException | RuntimeException unknown) {
      return STOCK_JAR;
    }
  }

  /**
   * Quotes a jar's file name for a shell if necessary; returns the agent's standard jar name if
   * that is not safely possible.
   *
   * @param separator the path separator; a backslash means Windows, where only double quotes work
   */
  static String shellWord(String name, char separator) {
    var isPlain = true;
    for (var i = 0; i < name.length(); i++) {
      var c = name.charAt(i);
      // Do not use such a name: a backtick would end a Markdown code span, and Windows expands %
      // and $ even in quotes.
      if (c == '`' || (separator == '\\' && (c == '%' || c == '$'))) {
        return STOCK_JAR;
      }
      isPlain &= c < 128 && (Character.isLetterOrDigit(c) || "._+-".indexOf(c) >= 0);
    }
    if (!isPlain && !ShownText.isPrintable(name)) {
      return STOCK_JAR;
    }
    // The java launcher would take a leading - for an option, and a leading @ for a file of
    // arguments.
    var word = name.startsWith("-") || name.startsWith("@") ? "." + separator + name : name;
    if (isPlain) {
      return word;
    }
    return separator == '\\' ? '"' + word + '"' : "'" + word.replace("'", "'\\''") + "'";
  }

  public boolean hasOptOutSetting() {
    return !optOutSetting.isEmpty();
  }

  public String optInVariable(String id) {
    return ProductVariables.optInOf(optOutVariable, product, id);
  }

  /**
   * Returns the opt-out variable that operators are told to use: the one that the settings or else
   * the profile name, else one made from the setting {@code product} or else the profile's id. A
   * profile names one if its container image would mistake the usual name for a setting.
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

  private static boolean isRedirected(Settings settings) {
    return settings.policy().isPresent() && settings.policy().get().endpoint().isPresent();
  }

  /**
   * Returns who collects the data: "your organization" if a policy redirects the messages, else the
   * company from the settings or the profile, else the endpoint's host, else an empty string.
   */
  private static String company(ProfileHeader header, Settings settings) {
    if (isRedirected(settings)) {
      return YOUR_ORGANIZATION;
    } else if (settings.company().isPresent()) {
      return settings.company().get();
    } else if (header.company().isPresent()) {
      return header.company().get();
    }
    return settings.endpoint().isPresent() ? settings.endpoint().get().host() : "";
  }
}
