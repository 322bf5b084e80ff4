package dev.usagetelemetry.it.fault;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Settings that cannot be used: each key, each place, and ways of writing them. */
class SettingFaultsIT extends Family {

  /** Keys, each with a value that cannot be used. */
  private static final String VALUES =
      """
      endpoint http://telemetry.example.com/
      endpoint :::
      endpoint https://user:secret@example.com/
      endpoint ftp://example.com/
      endpoint https://
      endpoint https://example.com:99999/
      endpoint https://[::1/
      endpoint https://exam ple.com/
      more-information javascript:x
      more-information //example.com/
      opt-out-variable NOT-A-VARIABLE
      opt-out-variable 1ST
      first-report soon
      first-report PT0S
      first-report -PT1H
      first-report PT99999999999999H
      first-report P1Y
      interval often
      interval PT0.01S
      interval P99999D
      console perhaps
      precision nearly
      version newest
      config /there/is/no/such/file.properties
      """;

  /** Keys with typing errors. */
  private static final String MISTYPED =
      "enpoint prodct compny more-infomation opt-out-variabel profile fist-report intervall consle"
          + " confg optuot verson presicion rotaton leger";

  SettingFaultsIT() {
    super("SETTINGS");
  }

  @Override
  List<FaultSequence> courses() {
    var faults = new ArrayList<FaultSequence>();
    VALUES
        .lines()
        .map(line -> line.split(" ", 2))
        .forEach(words -> faults.add(invalidValue(words[0], words[1])));
    for (var key : List.of("endpoint", "company", "product", "first-report", "precision")) {
      faults.add(
          Trial.of("the setting " + key + " has 100,000 letters")
              .with(key, "x".repeat(100_000))
              .staysOff("setting " + key));
    }
    for (var key : MISTYPED.split(" ", -1)) {
      faults.add(
          Trial.of("the setting " + key + " is misspelled")
              .onProgram()
              .with(key, "x")
              .staysOff("setting " + key));
    }
    faults.addAll(invalidSyntax());
    faults.addAll(invalidSources());
    return faults;
  }

  private static Trial invalidValue(String key, String value) {
    return Trial.of("the setting " + key + " is " + value)
        .with(key, value)
        .staysOff("setting " + key);
  }

  private static List<Trial> invalidSyntax() {
    return List.of(
        Trial.of("the arguments have a word without a key")
            .withArguments(",garbage")
            .staysOff("setting"),
        Trial.of("the arguments have a lone equals sign").withArguments(",=").staysOff("setting"),
        Trial.of("the arguments have extra commas").withArguments(",,,"),
        Trial.of("the arguments have a key without a value").withArguments(",company="),
        Trial.of("an opt-out has no value")
            .withArguments(",optout=")
            .expect(ExpectedOutput.sendsNothing()),
        Trial.of("an opt-out is set twice, to different values")
            .withArguments(",optout=false,optout=true")
            .expect(ExpectedOutput.sendsNothing()),
        Trial.of("an endpoint is set twice, to different values")
            .withArguments(",endpoint=http://127.0.0.1:1/")
            .expect(ExpectedOutput.sendsNothing()));
  }

  private static List<Trial> invalidSources() {
    return List.of(
        Trial.of("a system property contains garbage")
            .with("console", "")
            .withProperty("usage.telemetry.console", "perhaps")
            .staysOff("setting console in the system properties"),
        Trial.of("a system property contains a control character")
            .withProperty("usage.telemetry.company", "a\u001b[31mb")
            .staysOff("setting company in the system properties"),
        Trial.of("a variable contains garbage")
            .withVariable("USAGE_TELEMETRY_PRECISION", "nearly")
            .staysOff("setting precision in the environment"),
        Trial.of("a variable contains a line feed")
            .withVariable("USAGE_TELEMETRY_PRODUCT", "a\nb")
            .staysOff("setting product in the environment"),
        Trial.of("a variable is empty").withVariable("USAGE_TELEMETRY_CONSOLE", ""),
        Trial.of("a variable with our prefix belongs to another program")
            .withVariable("USAGE_TELEMETRY_PORT_8080_TCP", "tcp://10.0.0.1:8080"),
        Trial.of("a variable has 120,000 letters")
            .withVariable("USAGE_TELEMETRY_COMPANY", "x".repeat(120_000))
            .staysOff("setting company in the environment"),
        Trial.of("the configuration file contains garbage")
            .with("config", folder -> Files.writeString(folder.resolve("c"), "console=perhaps\n"))
            .staysOff("setting console in the configuration file"),
        Trial.of("the arguments have 25,000 keys")
            .withArguments(",a=b".repeat(25_000))
            .staysOff("setting a"));
  }
}
