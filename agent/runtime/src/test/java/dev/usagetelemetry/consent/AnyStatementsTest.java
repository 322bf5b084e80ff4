package dev.usagetelemetry.consent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

/**
 * The rules of consent, for anything that anybody can say, in any place and however it is typed.
 */
class AnyStatementsTest {

  private static final int TRIES = 400;

  /** Where somebody can say something about a key. */
  enum Place {
    ARGUMENTS,
    PROPERTY,
    PROPERTY_SET_BY_THE_SERVER,
    REPLACED_OPTION,
    VARIABLE,
    VARIABLE_OF_THE_PRODUCT,
    MISSPELLED_VARIABLE,
    FILE,
    OVERRULED_FILE,
    ANOTHER_COPY,
    VENDORS_JAR
  }

  private static final Set<Place> ONLY_FOR_ANSWERS =
      Set.of(Place.VARIABLE_OF_THE_PRODUCT, Place.MISSPELLED_VARIABLE);

  /** A way to type a value. */
  record Form(String before, String after, boolean inCapitals) {
    String of(String value) {
      return before + (inCapitals ? value.toUpperCase(Locale.ROOT) : value) + after;
    }
  }

  record Input(Place place, String key, String value, Form form) {
    String typed() {
      return form.of(value);
    }
  }

  @Property(tries = 2 * TRIES, seed = "23")
  void one_no_anywhere_means_that_nothing_is_granted(
      @ForAll @Size(max = 5) List<@From("harmless") Input> others,
      @ForAll("no") Input no,
      @ForAll("position") int position) {
    var all = new ArrayList<>(others);
    // Otherwise a later value could replace it before anybody could read it.
    all.removeIf(each -> each.place() == no.place() && each.key().equals(no.key()));
    all.add(Math.min(position, all.size()), no);
    assertThat(isGranted(all)).isFalse();
  }

  /** Without this one, the property above would also hold if nothing were ever granted. */
  @Property(tries = TRIES, seed = "23")
  void without_a_no_it_is_granted(@ForAll @Size(max = 5) List<@From("harmless") Input> all) {
    assertThat(isGranted(all)).isTrue();
  }

  @Property(tries = TRIES, seed = "23")
  void no_value_changes_its_meaning_by_quotes_case_or_line_ends(
      @ForAll("word") Map.Entry<String, String> word, @ForAll("form") Form form) throws BadSetting {
    var plain = new FakeProcess();
    plain.variables.put(word.getKey(), word.getValue());
    var typed = new FakeProcess();
    typed.variables.put(word.getKey(), form.of(word.getValue()));
    assertThat(Settings.read(null, typed, Map.of()))
        .usingRecursiveComparison()
        .ignoringFields("statements")
        .isEqualTo(Settings.read(null, plain, Map.of()));
  }

  /** Whatever stands around it in a file: a folder that ends with a backslash, half a quote. */
  @Property(tries = TRIES, seed = "23")
  void no_line_of_a_file_hides_an_opt_out_in_another(
      @ForAll @CharRange(from = ' ', to = '~') @StringLength(max = 12) String before,
      @ForAll("tail") String end,
      @ForAll("optOutLine") String line) {
    var inputs = new ArrayList<Input>();
    inputs.add(
        new Input(Place.FILE, "ledger", before + end + "\n" + line, new Form("", "", false)));
    assertThat(isGranted(inputs)).isFalse();
  }

  @Provide
  Arbitrary<String> tail() {
    return Arbitraries.of("", "\\", "\\\\", "\\\\\\", "\"", "'", " \\", "\\ ", "\r", "#", "=");
  }

  @Provide
  Arbitrary<String> optOutLine() {
    return Arbitraries.of(
        "optout", "optout true", "OPTOUT=1", "  optout : yes", "\"optout\"=\"on\"", "Opt-Out=true");
  }

  @Provide
  Arbitrary<Integer> position() {
    return Arbitraries.integers().between(0, 5);
  }

  @Provide
  Arbitrary<Form> form() {
    return Combinators.combine(
            Arbitraries.of("", " ", "\"", "'", "\u201c", "\ufeff", "'\"", "\t"),
            Arbitraries.of("", " ", "\r"),
            Arbitraries.of(true, false))
        .as((before, after, capitals) -> new Form(before, closing(before) + after, capitals));
  }

  private static String closing(String opening) {
    return switch (opening) {
      case "\"", "'" -> opening;
      case "\u201c" -> "\u201d";
      case "'\"" -> "\"'";
      default -> "";
    };
  }

  /** A "no" to sending, or something that may have been one. */
  @Provide
  Arbitrary<Input> no() {
    var words =
        Arbitraries.of(
            Map.entry("optout", "true"),
            Map.entry("optout", "1"),
            Map.entry("optout", "yes"),
            Map.entry("optout", "on"),
            Map.entry("optout", "perhaps"),
            Map.entry("optin", "false"),
            Map.entry("optin", "no"));
    var guessed =
        Arbitraries.of(
            Map.entry("enabled", "false"),
            Map.entry("enable", "0"),
            Map.entry("mode", "off"),
            Map.entry("disable", "true"),
            Map.entry("off", "1"));
    // The command "brand" writes only known keys into a vendor's jar.
    return Arbitraries.oneOf(
        inputs(words), anywhere(guessed).filter(input -> input.place() != Place.VENDORS_JAR));
  }

  @Provide
  Arbitrary<Input> harmless() {
    return inputs(
        Arbitraries.of(
            Map.entry("optout", "false"),
            Map.entry("optout", "0"),
            Map.entry("optin", "true"),
            Map.entry("consent", "opt-out"),
            Map.entry("company", "example"),
            Map.entry("console", "auto")));
  }

  private Arbitrary<Input> anywhere(Arbitrary<Map.Entry<String, String>> words) {
    return Combinators.combine(Arbitraries.of(Place.values()), words, form())
        .as((place, word, form) -> new Input(place, word.getKey(), word.getValue(), form));
  }

  private Arbitrary<Input> inputs(Arbitrary<Map.Entry<String, String>> words) {
    return anywhere(words)
        .filter(
            input -> input.key().startsWith("opt") || !ONLY_FOR_ANSWERS.contains(input.place()));
  }

  @Provide
  Arbitrary<Map.Entry<String, String>> word() {
    return Arbitraries.of(
        Map.entry("USAGE_TELEMETRY_CONSOLE", "never"),
        Map.entry("USAGE_TELEMETRY_PRECISION", "coarse"),
        Map.entry("USAGE_TELEMETRY_IDS", "process"),
        Map.entry("USAGE_TELEMETRY_FORMAT", "otlp"),
        Map.entry("USAGE_TELEMETRY_PRIVACY", "strict"),
        Map.entry("USAGE_TELEMETRY_RECEIPT", "true"),
        Map.entry("USAGE_TELEMETRY_UNTIL", "2027-06-30"),
        Map.entry("USAGE_TELEMETRY_INTERVAL", "PT1H"),
        Map.entry("USAGE_TELEMETRY_VERSION", "2.4.1"));
  }

  private static boolean isGranted(List<Input> all) {
    var process = new FakeProcess();
    var atTheStart = new FakeProcess();
    var arguments = new ArrayList<String>(List.of("endpoint=https://example.org/"));
    var copies = new ArrayList<String>();
    var brand = new HashMap<String, String>();
    var files = new HashMap<Place, StringBuilder>();
    for (var input : all) {
      var variable = "USAGE_TELEMETRY_" + input.key().toUpperCase(Locale.ROOT);
      var property = "usage.telemetry." + input.key();
      switch (input.place()) {
        case ARGUMENTS -> arguments.add(input.key() + "=" + input.typed());
        case PROPERTY -> {
          atTheStart.properties.put(property, input.typed());
          process.properties.putIfAbsent(property, input.typed());
        }
        case PROPERTY_SET_BY_THE_SERVER -> process.properties.put(property, input.typed());
        case REPLACED_OPTION -> {
          process.options.add("-D" + property + "=" + input.typed());
          process.properties.putIfAbsent(property, input.key().equals("optout") ? "false" : "");
        }
        case VARIABLE -> process.variables.put(variable, input.typed());
        case VARIABLE_OF_THE_PRODUCT ->
            process.variables.put(variable.replace("USAGE", "KAFKA"), input.typed());
        case MISSPELLED_VARIABLE ->
            process.variables.put(variable.toLowerCase(Locale.ROOT), input.typed());
        case FILE, OVERRULED_FILE ->
            files
                .computeIfAbsent(input.place(), none -> new StringBuilder())
                .append(input.key() + "=" + input.typed() + "\n");
        case ANOTHER_COPY -> copies.add(input.key() + "=" + input.typed());
        case VENDORS_JAR -> brand.put(input.key(), input.typed());
      }
    }
    files.forEach((place, text) -> write(place, text));
    if (files.containsKey(Place.FILE)) {
      arguments.add("config=" + file(Place.FILE));
    }
    if (files.containsKey(Place.OVERRULED_FILE)) {
      process.variables.put("USAGE_TELEMETRY_CONFIG", file(Place.OVERRULED_FILE));
    }
    atTheStart.variables.putAll(process.variables);
    return isGranted(String.join(",", arguments), atTheStart, brand, process, copies);
  }

  /** The next try overwrites it. */
  private static String file(Place place) {
    return "target/typed-" + place;
  }

  private static void write(Place place, CharSequence text) {
    try {
      Files.writeString(Path.of(file(place)), text);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static boolean isGranted(
      String arguments,
      FakeProcess atTheStart,
      Map<String, String> brand,
      FakeProcess process,
      List<String> copies) {
    try {
      var settings = Settings.read(arguments, atTheStart, brand);
      var state = new ConsentState(settings, process, copies, List::of);
      return state.decideForRecorded("kafka", Set.of(Decisions.VARIABLE), () -> "")
          instanceof Consent.Granted;
    } catch (BadSetting off) {
      return false;
    }
  }
}
