package dev.usagetelemetry.it.fault;

import java.util.ArrayList;
import java.util.List;

/** Opt-outs that are clear, and some that nobody can understand. In doubt, nothing is sent. */
class OptOutFaultsIT extends Family {

  OptOutFaultsIT() {
    super("OPT_OUTS");
  }

  @Override
  List<FaultSequence> courses() {
    var faults = new ArrayList<FaultSequence>();
    for (var value : List.of("true", " true ", "\"true\"", "'true'", "TRUE\r", "On", "yes", "1")) {
      faults.add(
          optOut("says " + escaped(value), "USAGE_TELEMETRY_OPTOUT", value)
              .expect(ExpectedOutput.showsWithoutSending()));
    }
    for (var value : List.of("ja", "2", "perhaps", "true false", "tru", "\u0001")) {
      faults.add(
          optOut("says " + escaped(value), "USAGE_TELEMETRY_OPTOUT", value).expect(unclear()));
    }
    for (var variable : List.of("DO_NOT_TRACK", "TOMCAT_TELEMETRY_OPTOUT")) {
      faults.add(
          optOut("says true", variable, "true").expect(ExpectedOutput.showsWithoutSending()));
      faults.add(optOut("says perhaps", variable, "perhaps").expect(unclear()));
    }
    for (var value : List.of("true", "\"true\"", " true ")) {
      faults.add(
          optOut("says " + escaped(value), "USAGE_TELEMETRY_DISABLED", value)
              .expect(ExpectedOutput.silent()));
    }
    faults.add(optOut("says [perhaps]", "USAGE_TELEMETRY_DISABLED", "perhaps").expect(unclear()));
    faults.add(
        Trial.of("the property usage.telemetry.optout says perhaps")
            .withProperty("usage.telemetry.optout", "perhaps")
            .expect(unclear()));
    faults.add(
        Trial.of("the setting optout says perhaps").with("optout", "perhaps").expect(unclear()));
    faults.add(
        Trial.of("one opt-out says true and all others false")
            .withVariable("USAGE_TELEMETRY_OPTOUT", "false")
            .withVariable("DO_NOT_TRACK", "0")
            .with("optout", "false")
            .withProperty("usage.telemetry.optout", "true")
            .expect(ExpectedOutput.showsWithoutSending()));
    return faults;
  }

  private static Trial optOut(String says, String variable, String value) {
    return Trial.of(variable + " " + says).withVariable(variable, value);
  }

  private static ExpectedOutput unclear() {
    return ExpectedOutput.showsWithoutSending().saying("Usage telemetry: neither true nor false.*");
  }

  private static String escaped(String value) {
    return "[" + value.replace("\r", "\\r").replace("\u0001", "\\u0001") + "]";
  }
}
