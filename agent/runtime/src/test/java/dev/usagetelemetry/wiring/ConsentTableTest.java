package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.report.SentType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests consent and disclosure for every combination of settings: who requires an opt-in, each way
 * to say yes and no, each policy, with and without an endpoint. Settings are read as the agent
 * reads them. The expected result follows from the five rules in {@link #expected}.
 */
@TestInstance(Lifecycle.PER_CLASS)
class ConsentTableTest {

  private static final String PROFILE = "kafka";

  /** The fields of an earlier version, as the jar's history would list them. */
  private FieldSet earlier;

  private FieldSet today;

  private Path history;

  @TempDir Path folder;

  /** Who requires an opt-in. */
  private enum Asks {
    NOBODY,
    THE_VENDORS_JAR,
    THE_OPERATOR,
    ANOTHER_COPY
  }

  /** Answers to the opt-in question. */
  private enum Yes {
    NOTHING(false),
    BY_THE_VARIABLE(true),
    BY_A_SETTING(true),
    BY_THE_VARIABLE_OF_THE_SETTING(true),
    TO_THE_FIELDS_OF_TODAY(true),
    TO_EARLIER_FIELDS(true),
    TO_FIELDS_THAT_NOBODY_KNOWS(false),
    UNCLEAR(false),
    EMPTY(false),
    NO(false),
    YES_AND_NO(false),
    BAKED_IN(false),
    TO_ANOTHER_COPY(false),
    OF_ANOTHER_PRODUCT(false);

    /** Whether the operator has said yes to this copy and product. */
    final boolean counts;

    Yes(boolean counts) {
      this.counts = counts;
    }

    /** Whether the switch has a value other than a clear yes. No policy outranks that. */
    boolean contradicts() {
      return this == TO_FIELDS_THAT_NOBODY_KNOWS
          || this == UNCLEAR
          || this == NO
          || this == YES_AND_NO;
    }
  }

  /** Answers to the opt-out question. */
  private enum No {
    NOTHING,
    BY_THE_VARIABLE,
    BY_A_SETTING,
    DO_NOT_TRACK,
    TO_ANOTHER_COPY,
    UNCLEAR
  }

  /** The organization's policy file. */
  private enum Rule {
    NONE(""),
    LOG_ONLY("mode=log-only"),
    REDIRECT("mode=redirect\nendpoint=https://own.example/"),
    ALLOW("mode=allow\nproducts=kafka,tomcat\nendpoints=https://vendor.example/"),
    ALLOW_AND_YES("mode=allow\nproducts=kafka\noptin=true"),
    ALLOW_ANOTHER("mode=allow\nproducts=tomcat"),
    ALLOW_ELSEWHERE("mode=allow\nendpoints=https://other.example/"),
    OPT_IN("mode=opt-in");

    final String file;

    Rule(String file) {
      this.file = file;
    }
  }

  private record Row(Asks asks, Yes yes, No no, Rule rule, boolean endpoint) {}

  @BeforeAll
  void write_the_history_of_fields() throws Exception {
    today = new Jvm().fields(PROFILE);
    var fields = new TreeMap<>(today.fields());
    fields.remove("topics.count");
    fields.put("topics.gone", new SentType(FieldType.Plain.COUNT, SentType.Reduction.NONE));
    earlier = new FieldSet(fields);
    history = Path.of(ConsentTableTest.class.getResource("/").toURI()).resolve("fields.history");
    Files.writeString(history, earlier.line() + "\n");
  }

  @AfterAll
  void delete_the_history_of_fields() throws Exception {
    Files.deleteIfExists(history);
  }

  @Test
  void sends_only_if_the_rules_allow_it_and_the_disclosure_agrees() throws Exception {
    var all = allCombinations();
    var may = 0;
    for (var row : all) {
      var agent = jvm(row).agent();
      var consent = agent.consentFor(agent.profiles().header(PROFILE));
      assertThat(consent.getClass()).as(row.toString()).isEqualTo(expected(row));
      var words = Jvm.disclosure(agent, consent, PROFILE);
      if (consent instanceof Consent.Granted || consent instanceof Consent.NoEndpoint) {
        // A ledger's copy of a message without an endpoint may be sent later.
        var allowed = consent.limits();
        var asked = row.asks() != Asks.NOBODY || row.rule() == Rule.OPT_IN;
        var fewer = asked && row.yes() == Yes.TO_EARLIER_FIELDS && row.rule() != Rule.REDIRECT;
        assertThat(allowed.covers("topics.count")).as(row.toString()).isEqualTo(!fewer);
        assertThat(allowed.covers("cluster.nodeState")).as(row.toString()).isTrue();
      }
      if (consent instanceof Consent.Granted) {
        may++;
        assertThat(words).as(row.toString()).doesNotContainIgnoringCase("nothing is sent");
      } else {
        assertThat(words).as(row.toString()).containsIgnoringCase("nothing is sent");
      }
    }
    System.out.printf("Consent: %s combinations, in %s something may leave%n", all.size(), may);
  }

  private static Class<?> expected(Row row) {
    // 1. Any opt-out wins, wherever it is set. So does a "no" to a question that this copy does
    // not ask.
    var asked = row.asks() != Asks.NOBODY || row.rule() == Rule.OPT_IN;
    var saysNo = row.yes() == Yes.NO || row.yes() == Yes.YES_AND_NO;
    if (row.no() != No.NOTHING || (saysNo && (!asked || row.asks() == Asks.ANOTHER_COPY))) {
      return Consent.OptedOut.class;
    }
    // 2. An organization's own collector needs no yes, but a "no" counts.
    if (row.rule() == Rule.REDIRECT) {
      return saysNo ? Consent.NotOptedIn.class : Consent.Granted.class;
    }
    // 3. Messages that a policy does not allow are not sent.
    if (row.rule() == Rule.LOG_ONLY
        || row.rule() == Rule.ALLOW_ANOTHER
        || row.rule() == Rule.ALLOW_ELSEWHERE
        || (row.rule() == Rule.ALLOW && !row.endpoint())) {
      return Consent.Forbidden.class;
    }
    // 4. If anybody requires an opt-in, the operator or the organization must have said yes.
    var yes = row.yes().counts || (row.rule() == Rule.ALLOW_AND_YES && !row.yes().contradicts());
    if (asked && !yes) {
      return Consent.NotOptedIn.class;
    }
    // 5. Without an endpoint, nothing is sent.
    return row.endpoint() ? Consent.Granted.class : Consent.NoEndpoint.class;
  }

  private static List<Row> allCombinations() {
    var all = new ArrayList<Row>();
    for (var asks : Asks.values()) {
      for (var yes : Yes.values()) {
        for (var no : No.values()) {
          for (var rule : Rule.values()) {
            all.add(new Row(asks, yes, no, rule, true));
            if (no == No.NOTHING) {
              all.add(new Row(asks, yes, no, rule, false));
            }
          }
        }
      }
    }
    return all;
  }

  private Jvm jvm(Row row) throws Exception {
    var jvm = new Jvm();
    var arguments = new ArrayList<String>();
    if (row.endpoint()) {
      jvm.brand.put("endpoint", "https://vendor.example/");
    }
    if (row.rule() != Rule.NONE) {
      var file = folder.resolve(row.rule().name());
      if (!Files.exists(file)) {
        Files.writeString(file, row.rule().file);
      }
      jvm.variable("USAGE_TELEMETRY_POLICY", file.toString());
    }
    switch (row.asks()) {
      case NOBODY -> {}
      case THE_VENDORS_JAR -> {
        jvm.brand.put("consent", "opt-in");
        // This must not override the vendor's setting.
        jvm.variable("USAGE_TELEMETRY_CONSENT", "opt-out");
      }
      case THE_OPERATOR -> arguments.add("consent=opt-in");
      case ANOTHER_COPY -> jvm.others.add("consent=opt-in");
    }
    switch (row.yes()) {
      case NOTHING -> {}
      case BY_THE_VARIABLE -> jvm.variable("KAFKA_TELEMETRY_OPTIN", "True");
      case BY_A_SETTING -> arguments.add("optin=on");
      case BY_THE_VARIABLE_OF_THE_SETTING -> jvm.variable("USAGE_TELEMETRY_OPTIN", "1");
      case TO_THE_FIELDS_OF_TODAY -> jvm.variable("KAFKA_TELEMETRY_OPTIN", today.name());
      case TO_EARLIER_FIELDS -> jvm.variable("KAFKA_TELEMETRY_OPTIN", earlier.name());
      case TO_FIELDS_THAT_NOBODY_KNOWS -> jvm.variable("KAFKA_TELEMETRY_OPTIN", "0123456789abcdef");
      case UNCLEAR -> jvm.variable("KAFKA_TELEMETRY_OPTIN", "maybe");
      case EMPTY -> jvm.variable("KAFKA_TELEMETRY_OPTIN", "");
      case NO -> jvm.variable("KAFKA_TELEMETRY_OPTIN", "false");
      case YES_AND_NO -> {
        jvm.variable("KAFKA_TELEMETRY_OPTIN", "true");
        arguments.add("optin=false");
      }
      case BAKED_IN -> jvm.brand.put("optin", "true");
      case TO_ANOTHER_COPY -> jvm.others.add("optin=true");
      case OF_ANOTHER_PRODUCT -> jvm.variable("TOMCAT_TELEMETRY_OPTIN", "true");
    }
    switch (row.no()) {
      case NOTHING -> {}
      case BY_THE_VARIABLE -> jvm.variable("KAFKA_TELEMETRY_OPTOUT", "true");
      case BY_A_SETTING -> arguments.add("optout=1");
      case DO_NOT_TRACK -> jvm.variable("DO_NOT_TRACK", "1");
      case TO_ANOTHER_COPY -> jvm.others.add("optout=true");
      case UNCLEAR -> jvm.variable("KAFKA_TELEMETRY_OPTOUT", "maybe");
    }
    jvm.arguments = String.join(",", arguments);
    return jvm;
  }
}
