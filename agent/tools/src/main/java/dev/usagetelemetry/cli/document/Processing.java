package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.Disclosure;
import dev.usagetelemetry.consent.Identity;
import dev.usagetelemetry.consent.OptIn;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.schedule.Schedule;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Everything about the usage data that this jar collects for one product. The templates of its
 * documents are filled in with it.
 *
 * @param dictionary the fields
 * @param settings what is baked into the jar
 * @param identity who collects, as in the disclosure
 * @param fields the set of all fields
 */
public record Processing(
    Dictionary dictionary,
    Settings settings,
    Identity identity,
    FieldSet fields,
    VendorFacts vendorFacts) {

  /** Header fields that hold a key: {@code Authorization}, {@code X-Api-Key} and their like. */
  private static final Pattern CREDENTIALS = Pattern.compile("(?i)auth|key|token|secret|password");

  /** What the vendor has said about one point. */
  record Answer(String question, String answer) {}

  /** For a profile in this jar. */
  public static Processing of(Profile profile, VendorFacts facts) throws BadSetting {
    return of(profile, Brand.read(), facts);
  }

  /** For a profile in a jar with these settings baked in. */
  public static Processing of(Profile read, Map<String, String> brand, VendorFacts facts)
      throws BadSetting {
    return of(read, BuiltIn.includedComponents(Brand.productsOf(brand)), brand, facts);
  }

  /** The same for a jar that sends the sections of these components. */
  public static Processing of(
      Profile read, List<Profile> components, Map<String, String> brand, VendorFacts facts)
      throws BadSetting {
    var settings = Settings.read(null, NOTHING_SET, brand);
    var profile = read.withVersion(settings.version());
    // The documents are about the product itself, and not about a program that embeds it.
    var identity = Identity.of(profile.header(), settings, /* isStandalone= */ true);
    var fields = FieldSet.of(profile, components, settings.precision(), settings.ids());
    return new Processing(
        Dictionary.of(profile, components)
            .limitedTo(fields.fields().keySet())
            .withReceipts(settings.hasReceipt()),
        settings,
        identity,
        fields,
        facts);
  }

  /** The settings of the vendor's machine are not part of the jar. */
  public static final ProcessValues NOTHING_SET = new ProcessValues() {};

  public String product() {
    return identity.product();
  }

  /** Whether nothing is sent until somebody opts in. */
  boolean requiresOptIn() {
    return Consent.isAsked(settings.statements().all(Key.CONSENT), settings);
  }

  /** The variable with which an operator opts in. */
  String optInVariable() {
    return identity.optInVariable(dictionary.profile().id());
  }

  /** Whether messages are coarse and without ids. */
  boolean isStrict() {
    return settings.precision() == Precision.STRICT;
  }

  /** Where messages go; empty if nowhere, until an operator sets an endpoint. */
  String endpoint() {
    return settings.endpoint().map(Object::toString).orElse("");
  }

  boolean isAuthenticated() {
    return settings.headers().stream().anyMatch(each -> CREDENTIALS.matcher(each.name()).find());
  }

  /** Whether the endpoint is one without TLS, which only the server's own machine may be. */
  boolean isPlainHttp() {
    return settings.endpoint().isPresent() && !settings.endpoint().get().isEncrypted();
  }

  /** The time from the start to the first message, in words. */
  String firstReport() {
    return words(settings.firstReport().orElse(Schedule.FIRST));
  }

  /** Follows "one message". */
  String frequency() {
    var interval = settings.interval().orElse(Schedule.INTERVAL);
    return interval.equals(Duration.ofDays(1))
        ? "a day"
        : "every " + words(interval).replaceFirst("^one ", "");
  }

  private static String words(Duration time) {
    for (var unit :
        List.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS)) {
      var count = time.dividedBy(unit.getDuration());
      if (Duration.of(count, unit).equals(time)) {
        var plural = unit.name().toLowerCase(Locale.ROOT);
        return count == 1 ? "one " + plural.replaceFirst("s$", "") : count + " " + plural;
      }
    }
    return time.toMillis() + " milliseconds";
  }

  /** Whether messages have each kind of ids, so that a template can ask for it. */
  Map<String, Boolean> ids() {
    var sent = sentIds();
    return Map.of(
        "NONE", sent == Ids.NONE, "PROCESS", sent == Ids.PROCESS, "PERIOD", sent == Ids.PERIOD);
  }

  /** For a server whose key, if its profile names one, is used. */
  private Ids sentIds() {
    var ofProfile = dictionary.profile().pseudonymKey().isEmpty() ? Ids.PROCESS : Ids.PERIOD;
    return fields.hasIds() ? ofProfile.limitedTo(settings.ids()) : Ids.NONE;
  }

  String release() {
    return SchemaHistory.release(dictionary.profile().id());
  }

  /** What earlier releases send in another form, or this one not at all. */
  Set<String> earlierFields() {
    var lines = new TreeSet<String>();
    for (var changes : SchemaHistory.changes(dictionary.profile().id(), fields)) {
      lines.addAll(changes.outdated());
    }
    return lines;
  }

  /** The day on which the collection ends; empty if it does not. */
  String until() {
    return settings.until().map(Object::toString).orElse("");
  }

  Map<String, String> facts() {
    return vendorFacts.withGaps();
  }

  List<Answer> answers() {
    return vendorFacts.values().entrySet().stream()
        .map(
            fact -> {
              var question = Objects.requireNonNull(VendorFacts.KEYS.get(fact.getKey()));
              return new Answer(
                  question.substring(0, 1).toUpperCase(Locale.ROOT) + question.substring(1),
                  fact.getValue());
            })
        .toList();
  }

  /**
   * What begins and ends a block in Markdown with the disclosure, whatever a vendor wrote there.
   */
  String fence() {
    var fence = "```";
    while (disclosure().contains(fence)) {
      fence += "`";
    }
    return fence;
  }

  /** The disclosure that an operator sees before anybody has set anything. */
  String disclosure() {
    var profile = dictionary.profile();
    var question = new OptIn(optInVariable(), fields::name);
    var statements = settings.statements().all(Key.CONSENT);
    var undecided =
        Consent.decide(statements, settings, profile.id(), question, System.currentTimeMillis());
    return Disclosure.text(identity, sentIds(), undecided).strip();
  }
}
