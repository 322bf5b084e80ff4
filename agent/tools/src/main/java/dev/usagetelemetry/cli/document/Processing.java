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
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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
    var identity = Identity.of(profile.header(), settings);
    var fields = FieldSet.of(profile, components, settings.precision(), settings.ids());
    return new Processing(
        Dictionary.of(profile, components).limitedTo(fields.fields().keySet()),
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

  /** Whether messages have each kind of ids, so that a template can ask for it. */
  Map<String, Boolean> ids() {
    return Arrays.stream(Ids.values())
        .collect(Collectors.toMap(Ids::name, kind -> kind == settings.ids()));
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
    return Disclosure.text(identity, undecided).strip();
  }
}
