package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.model.Deprecation;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.model.FieldType.Foreign;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.report.CommonField;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Describes, for the generated documents, every field that a product may send: those of its
 * profile, and the agent's own.
 *
 * @param components the fields that libraries inside the server add, such as a connection pool
 */
public record Dictionary(Profile profile, List<Entry> entries, List<Dictionary> components) {

  private static final String SAMPLE_ID = "32c1096e-b162-84ee-a15f-275211e0446f";

  /**
   * The default descriptions of standard keys such as {@code cluster.nodeId}, for fields that have
   * no {@code about}.
   */
  private static final JsonNode STANDARD_MEANINGS =
      JsonMapper.shared().readTree(Documents.read("standard-fields.json"));

  private static final JsonNode COMMON_FIELDS =
      JsonMapper.shared().readTree(Documents.read("common-fields.json"));

  /**
   * The description of one field of a message.
   *
   * @param key the field's key with its section, such as {@code cluster.nodeState}
   * @param about what the field means
   * @param why the purpose of collecting it, or empty if the profile names none
   * @param deprecations the deprecation of the whole field, or those of single values
   * @param rounding how the jar makes the value less exact; empty if it does not
   */
  public record Entry(
      String key,
      FieldType fieldType,
      Field.Unit unit,
      String sample,
      String about,
      String why,
      List<Deprecation> deprecations,
      String rounding) {
    String type() {
      var type =
          hasLongList()
              ? TypeDescriptions.withList(fieldType)
              : TypeDescriptions.of(fieldType, unit);
      return rounding.isEmpty() ? type : type + "; " + rounding;
    }

    /**
     * Returns the field's description, followed by a sentence for each deprecation. Deprecated
     * values are left out if the document lists the field's values separately, below its table.
     */
    String meaning() {
      var notes = sentences(each -> each.token().isEmpty() || !hasLongList());
      var text = about.isEmpty() || notes.isEmpty() || about.endsWith(".") ? about : about + ".";
      return (text + " " + String.join(" ", notes)).strip();
    }

    private Entry asSent(Settings settings) {
      var hasReceipt = key.equals(CommonField.RECEIPT) && settings.hasReceipt();
      var text = hasReceipt ? "New for each message" : about;
      if (settings.precision() == Precision.EXACT) {
        return new Entry(key, fieldType, unit, sample, text, why, deprecations, "");
      }
      // The examples of a profile's numbers are 3, which rounding never gives.
      var rounded = key.equals("tag") ? "1.2.3" : sample.replaceFirst("(^|: )3\\b", "$12");
      var common = COMMON_FIELDS.path(key);
      return new Entry(
          key,
          fieldType,
          unit,
          common.path("roundedSample").asString(rounded),
          text,
          why,
          deprecations,
          common.path("rounding").asString(TypeDescriptions.rounding(key, fieldType)));
    }

    private boolean hasLongList() {
      return LongList.isNeededFor(fieldType);
    }

    private Stream<LongList> longList() {
      return hasLongList() && fieldType instanceof FieldType.Listed listed
          ? Stream.of(LongList.of(key, listed.tokens(), sentences(each -> !each.token().isEmpty())))
          : Stream.empty();
    }

    private List<String> sentences(Predicate<Deprecation> isWanted) {
      return deprecations.stream().filter(isWanted).map(Entry::sentence).toList();
    }

    private static String sentence(Deprecation of) {
      var subject = of.token().isEmpty() ? "Deprecated." : of.token() + " is deprecated.";
      var sentence = (subject + " " + of.advice()).strip();
      return sentence.endsWith(".") ? sentence : sentence + ".";
    }

    /** Returns the key as HTML that a narrow page may wrap after each dot. */
    String breakableKey() {
      return key.replace(".", ".<wbr>");
    }
  }

  /** A row in the documents' table of the server's methods that the agent instruments. */
  record HookedMethod(String method, String at, String purpose) {}

  public static Dictionary of(Profile profile) {
    return of(profile, BuiltIn.includedComponents());
  }

  static Dictionary of(Profile profile, List<Profile> included) {
    var entries = entries(profile, profile.message());
    for (var common : CommonField.of(profile, included)) {
      var text = COMMON_FIELDS.get(common.key());
      entries.add(
          new Entry(
              common.key(),
              common.type(),
              Field.Unit.NONE,
              text.get("sample").asString(),
              text.get("about").asString(),
              text.get("why").asString(),
              List.of(),
              ""));
    }
    var components = new ArrayList<Dictionary>();
    for (var each : included) {
      components.add(new Dictionary(each, entries(each, each.additionsTo(profile)), List.of()));
    }
    return new Dictionary(profile, entries, components);
  }

  /**
   * Returns a copy that describes the fields as a jar with these settings sends them, without those
   * that the settings turn off, such as ids or sizes.
   */
  Dictionary asSent(FieldSet fields, Settings settings) {
    return new Dictionary(
        profile,
        entries.stream()
            .filter(entry -> fields.fields().containsKey(entry.key()))
            .map(entry -> entry.asSent(settings))
            .toList(),
        components.stream()
            .map(component -> component.asSent(fields, settings))
            .filter(component -> !component.entries.isEmpty())
            .toList());
  }

  boolean hasComponents() {
    return !components.isEmpty();
  }

  List<LongList> longLists() {
    return Stream.concat(Stream.of(this), components.stream())
        .flatMap(each -> each.entries.stream())
        .flatMap(Entry::longList)
        .toList();
  }

  /** Returns the number of fields, without those that libraries inside the server add. */
  int size() {
    return entries.size();
  }

  List<HookedMethod> hooks() {
    return profile.hooks().stream()
        .map(hook ->
            new HookedMethod(
                hook.className() + (hook.method().equals("<init>") ? "" : "." + hook.method()),
                hook.point().name().toLowerCase(Locale.ROOT),
                purpose(hook)))
        .toList();
  }

  private static String purpose(Hook hook) {
    var slot = "`" + hook.slot() + "`";
    if (hook.effect() == Hook.Effect.DROP) {
      return "removes one from " + slot;
    } else if (hook.counts()) {
      return (hook.effect() == Hook.Effect.LOWER ? "counts down " : "counts ")
          + slot
          + (hook.label().isEmpty() ? "" : " as " + hook.label());
    }
    return switch (hook.meaning()) {
      case STARTED -> slot + ", the server has started";
      case STOPPING -> "the server is stopping";
      case CONFIGURATION -> "an application's configuration, searched only for opt-outs";
      case PRESENT -> slot + ", the product is in this JVM";
      case NOTHING -> slot;
    };
  }

  static List<Entry> entries(Profile profile, Map<String, ? extends Profile.Entry> fields) {
    var entries = new ArrayList<Entry>();
    Profile.fieldsOf(fields).forEach((key, field) -> entries.add(entry(profile, key, field)));
    return entries;
  }

  private static Entry entry(Profile profile, String key, Field field) {
    return new Entry(
        key,
        FieldType.of(field),
        field.unit(),
        sample(key, FieldType.of(field)),
        field.about().isEmpty() ? STANDARD_MEANINGS.path(key).asString("") : field.about(),
        profile.purposeOf(key),
        field.deprecations(),
        "");
  }

  /** Makes up an example value for a field of each kind. */
  private static String sample(String key, FieldType type) {
    return type.match(plain -> plainSample(key, plain), Dictionary::listedSample, Foreign::code);
  }

  private static String plainSample(String key, FieldType.Plain type) {
    return switch (type) {
      case WHOLE, COUNT, USES, PEAK -> "3";
      case FLAG -> "true";
      case VERSION -> key.equals("tag") ? "1156b2752aaa28ea" : "1.2.3";
      case PSEUDONYM -> SAMPLE_ID;
      case VERSION_TALLY -> "{\"1.2.3\": 3}";
      case TIME_SPAN, ARCHITECTURE, COMPONENTS, RANDOM_ID ->
          throw new IllegalArgumentException("no profile declares a field of " + type);
    };
  }

  private static String listedSample(FieldType.Listed type) {
    var token = type.tokens().get(0);
    return switch (type.listing()) {
      case TOKEN -> token;
      case TALLY, USE_TALLY -> "{\"" + token + "\": 3}";
      case VERSIONS -> "{\"" + token + "\": \"1.2.3\"}";
      case MEMBERS -> "{\"" + SAMPLE_ID + "\": \"" + token + "\"}";
    };
  }
}
