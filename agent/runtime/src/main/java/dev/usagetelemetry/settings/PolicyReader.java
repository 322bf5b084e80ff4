package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.model.Policy.Mode;
import dev.usagetelemetry.settings.Statement.Authority;
import java.io.File;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads an organization's policy: a properties file with {@code mode} and the keys for that mode.
 * Any other key keeps the agent off.
 *
 * <p>{@code mode=allow} needs at least one comma-separated list of products, endpoints or message
 * sections. A missing list does not restrict, and an empty one is rejected as ambiguous.
 */
final class PolicyReader {

  private static final String MODE = "mode";
  private static final String PRODUCTS = "products";
  private static final String ENDPOINTS = "endpoints";
  private static final String SECTIONS = "sections";
  private static final String SERVICE_FROM = "service-from";
  private static final String[] KEYS = {
    MODE,
    Key.ENDPOINT,
    Key.FORMAT,
    Key.HEADERS,
    SERVICE_FROM,
    PRODUCTS,
    ENDPOINTS,
    SECTIONS,
    Key.OPTIN
  };

  private final Map<String, Statement> statements = new LinkedHashMap<>();
  private final List<LogText> notes;

  private PolicyReader(List<LogText> notes) {
    this.notes = notes;
  }

  /**
   * Reads a policy file.
   *
   * @param notes receives a warning for each list item that can never match
   */
  static Policy read(File file, Origin origin, List<LogText> notes) throws BadSetting {
    var reader = new PolicyReader(notes);
    var named = new Statement("policy", file.getPath(), origin, Authority.FULL);
    for (var each : SettingsFile.read(named, Origin.Kind.POLICY_FILE, KEYS)) {
      var before = reader.statements.put(each.key(), each);
      if (before != null && !before.agreesWith(each)) {
        throw each.bad("is given twice, with different values");
      }
    }
    return reader.policy(reader.given(MODE));
  }

  private Statement given(String key) {
    return statements.getOrDefault(
        key, new Statement(key, "", Origin.of(Origin.Kind.POLICY_FILE), Authority.FULL));
  }

  private Policy policy(Statement given) throws BadSetting {
    var mode = Statements.oneOf(given, List.of(Mode.values()));
    var valid =
        switch (mode) {
          case OFF, LOG_ONLY, OPT_IN -> List.of(MODE);
          case REDIRECT -> List.of(MODE, Key.ENDPOINT, Key.FORMAT, Key.HEADERS, SERVICE_FROM);
          case ALLOW -> List.of(MODE, PRODUCTS, ENDPOINTS, SECTIONS, Key.OPTIN);
        };
    for (var each : statements.values()) {
      if (!valid.contains(each.key())) {
        throw each.bad("is not valid in this mode, valid: ".concat(String.join(", ", valid)));
      }
    }
    if (mode == Mode.ALLOW) {
      return allowed(given);
    } else if (mode == Mode.REDIRECT) {
      var own = given(Key.ENDPOINT);
      var format = SettingsReader.format(statements.get(Key.FORMAT)).orElse(Format.JSON);
      var headers = SettingsReader.headers(statements.get(Key.HEADERS));
      return Policy.redirect(own.endpoint(own.value()), format, headers, serviceVariable());
    }
    return new Policy(mode, null);
  }

  private String serviceVariable() throws BadSetting {
    var given = statements.get(SERVICE_FROM);
    if (given != null && !given.value().matches(SettingValues.VARIABLE)) {
      throw given.bad("is not the name of an environment variable, such as OTEL_SERVICE_NAME");
    }
    return given == null ? "" : given.value();
  }

  private Policy allowed(Statement mode) throws BadSetting {
    Set<Endpoint> endpoints = new LinkedHashSet<>();
    var listed = statements.get(ENDPOINTS);
    if (listed != null) {
      for (var url : items(listed, ".*", "")) {
        endpoints.add(listed.endpoint(url));
      }
    }
    var products = items(statements.get(PRODUCTS), "[a-z][a-z0-9-]{0,39}", "the id of a product");
    var sections = items(statements.get(SECTIONS), "[a-z][a-z0-9]*", "the key of a section");
    if (products.isEmpty() && endpoints.isEmpty() && sections.isEmpty()) {
      throw mode.bad("allows nothing: list products, endpoints or sections");
    }
    var optIn = statements.get(Key.OPTIN);
    if (optIn != null && !Typed.saysYes(optIn.value())) {
      // optin=false is ambiguous: it could mean that nobody may send, or that each operator
      // decides.
      throw optIn.bad("can only be true; to send nothing, set mode=log-only");
    }
    return new Policy(
        Mode.ALLOW, null, Format.JSON, products, endpoints, sections, optIn != null, List.of(), "");
  }

  /**
   * Splits a comma-separated list, and refuses an empty item. An item that does not match the
   * pattern {@code shape} is kept, with a warning that it can never match.
   */
  private Set<String> items(@Nullable Statement given, String shape, String what)
      throws BadSetting {
    Set<String> items = new LinkedHashSet<>();
    if (given != null) {
      for (var piece : given.value().split(",", -1)) {
        var item = Typed.word(piece);
        if (item.isEmpty()) {
          throw given.bad("has an empty item");
        } else if (!item.toLowerCase(Locale.ROOT).matches(shape)) {
          notes.add(given.uselessItem(item, what));
        }
        items.add(item);
      }
    }
    return items;
  }
}
