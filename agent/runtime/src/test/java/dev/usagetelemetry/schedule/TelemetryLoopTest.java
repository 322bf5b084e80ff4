package dev.usagetelemetry.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.Wait;
import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.Decisions;
import dev.usagetelemetry.consent.Disclosure;
import dev.usagetelemetry.consent.Identity;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.file.Shortage;
import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.logging.Reach;
import dev.usagetelemetry.logging.TelemetryLog;
import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.Deprecation;
import dev.usagetelemetry.model.IdLifetime;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.report.DeprecatedUse;
import dev.usagetelemetry.report.Message;
import dev.usagetelemetry.report.MessageJson;
import dev.usagetelemetry.report.Report;
import dev.usagetelemetry.report.Value;
import dev.usagetelemetry.transmit.Failure;
import dev.usagetelemetry.transmit.Outcome;
import dev.usagetelemetry.transmit.Payload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TelemetryLoopTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Identity IDENTITY =
      new Identity(
          "Kafka",
          "Example",
          false,
          "https://example.org/more",
          "",
          "KAFKA_TELEMETRY_OPTOUT",
          "",
          false,
          "",
          "",
          "",
          false);
  private static final Outcome DELIVERED = new Outcome.Delivered();
  private static final Outcome STATUS_500 =
      new Outcome.Failed(Failure.of(Failure.Kind.STATUS, 500), true);

  private final SimulatedTicker ticker = new SimulatedTicker();
  private final List<String> log = new ArrayList<>();
  private final List<Duration> reported = new CopyOnWriteArrayList<>();
  private final List<Duration> sent = new ArrayList<>();
  private final List<String> bodies = new ArrayList<>();

  /** The endpoint's next answers, in order. After them, it accepts every message. */
  private final Deque<Outcome> answers = new ArrayDeque<>();

  /** Events during the next reports, in order, before each report is made. */
  private final Deque<Runnable> mishaps = new ArrayDeque<>();

  private Map<String, String> leftOut = Map.of();
  private List<DeprecatedUse> deprecated = List.of();

  private boolean hasMarks;
  private boolean isSwitchedOff;
  private volatile boolean isOptedOutByCommand;
  private Runnable duringAttempt = () -> {};
  private boolean isLastReportTooDetailed;
  private final List<LogText> ignoredSettings = new ArrayList<>();
  private Optional<String> keyRefusal = Optional.empty();
  private final List<Duration> keyReadings = new ArrayList<>();

  /** What the next looks between messages find, in order. */
  private final Deque<DeprecatedUse> uses = new ArrayDeque<>();

  /** Which texts the log accepts; standard error accepts nothing. */
  private Predicate<String> logTakes = text -> true;

  private Reach logReach = Reach.LOG;

  /** The listener's calls, in order. */
  private final List<String> account = new ArrayList<>();

  private final CycleListener listener =
      new CycleListener() {
        @Override
        public void sending(Report report, Consent.Granted consent, UUID key) {
          account.add("sending");
        }

        @Override
        public void retrying(Report report, String reason, Duration delay) {
          account.add(reason + ", again after " + delay);
        }

        @Override
        public void ended(Report report, CycleOutcome ending, Consent consent) {
          account.add(ending.toString());
          Optional.ofNullable(troubles.poll()).ifPresent(Runnable::run);
        }
      };

  private Duration hasRoomAt = Duration.ZERO;
  private Duration configuredAt = Duration.ZERO;

  private interface ReportingServer extends Reporter, MessageSender {}

  private final Reporter sender =
      new ReportingServer() {
        @Override
        public MessageSender sender() {
          return this;
        }

        @Override
        public Report report() {
          reported.add(ticker.now());
          isLastReportTooDetailed = false;
          Optional.ofNullable(mishaps.poll()).ifPresent(Runnable::run);
          var message = new Message(Map.of("a", new Value.Count(1)));
          return new Report(
              message, new Message(Map.of()), leftOut, Map.of(), deprecated, List.of());
        }

        @Override
        public boolean awaitsConfiguration() {
          return ticker.now().compareTo(configuredAt) < 0;
        }

        @Override
        public @Nullable Shortage shortage() {
          return ticker.now().compareTo(hasRoomAt) < 0 ? Shortage.METASPACE : null;
        }

        @Override
        public boolean isSwitchedOff() {
          return isSwitchedOff;
        }

        @Override
        public boolean isOptedOutByCommand() {
          return isOptedOutByCommand;
        }

        @Override
        public Ids ids() {
          return Ids.PERIOD;
        }

        @Override
        public Optional<String> keyRefusal() {
          keyReadings.add(ticker.now());
          return keyRefusal;
        }

        @Override
        public boolean isLastReportTooDetailed() {
          return isLastReportTooDetailed;
        }

        @Override
        public List<LogText> ignoredSettings() {
          return ignoredSettings;
        }

        @Override
        public boolean mayFindDeprecated() {
          return hasMarks;
        }

        @Override
        public List<DeprecatedUse> newlyDeprecated() {
          return Optional.ofNullable(uses.poll()).stream().toList();
        }

        @Override
        public Consent consent() {
          return consents.get();
        }

        @Override
        public Payload payload(Consent.Granted consent, Report report) {
          return new Payload(MessageJson.compact(report.message()));
        }

        @Override
        public Outcome send(Consent.Granted consent, Payload payload) {
          assertThat(consent.endpoint()).hasToString("https://example.org/t");
          duringAttempt.run();
          sent.add(ticker.now());
          bodies.add(payload.json());
          log.add("<sent>");
          return Optional.ofNullable(answers.poll()).orElse(DELIVERED);
        }
      };

  private final Deque<Runnable> troubles = new ArrayDeque<>();

  private Supplier<Consent> consents = TelemetryLoopTest::granted;
  private TelemetryLoop loop = loop(ticker, HOUR, Duration.ofHours(24));

  @Test
  void sends_after_an_hour_and_then_every_24_hours_without_drift() {
    run(Duration.ofDays(30));

    List<Duration> expected = IntStream.range(0, 30).mapToObj(day -> HOUR.plusDays(day)).toList();
    assertThat(reported).isEqualTo(expected);
    assertThat(sent).isEqualTo(expected);
    assertThat(ticker.parkCount()).as("does not wake up in between").isEqualTo(31);
  }

  @Test
  void a_message_that_waits_for_a_configuration_stays_due_across_a_restart() {
    configuredAt = HOUR.plusSeconds(30);
    ticker.at(HOUR.plusSeconds(10), loop::serverStopped);
    ticker.at(HOUR.plusSeconds(20), loop::serverStarted);
    run(Duration.ofDays(2));

    assertThat(sent).containsExactly(configuredAt, HOUR.plusDays(1));
  }

  @ParameterizedTest
  @EnumSource(names = {"LOG", "CONSOLE_OR_NULL_DEVICE"})
  void says_once_that_a_message_waits_for_a_configuration(Reach reach) {
    logReach = reach;
    configuredAt = HOUR.plusSeconds(30);
    run(HOUR.plusSeconds(20));

    assertThat(reported).isEmpty();
    assertThat(log).filteredOn(line -> line.contains("waits up to a minute")).hasSize(1);
  }

  @Test
  void a_message_waits_for_room_and_the_log_says_so_once() {
    hasRoomAt = HOUR.plusMinutes(5);

    run(HOUR.plusMinutes(30));

    assertThat(reported).containsExactly(hasRoomAt);
    assertThat(log).filteredOn(line -> line.contains("is short of metaspace")).hasSize(1);
  }

  @Test
  void names_a_deprecated_feature_within_an_hour_and_sends_nothing_for_that() {
    hasMarks = true;
    ticker.at(
        HOUR.plusMinutes(61),
        () -> uses.add(new DeprecatedUse("xml", "", new Deprecation("", "", ""))));

    run(HOUR.plusMinutes(121));

    assertThat(log)
        .endsWith("<sent>", "Usage telemetry: this server uses a deprecated feature: xml.");
    assertThat(reported).containsExactly(HOUR);
  }

  @Test
  void does_not_look_for_deprecated_features_in_a_server_that_has_stopped() {
    hasMarks = true;
    uses.add(new DeprecatedUse("xml", "", new Deprecation("", "", "")));
    ticker.at(Duration.ofMinutes(30), loop::serverStopped);

    run(Duration.ofHours(5));

    assertThat(uses).hasSize(1);
  }

  /**
   * The agent may need a minute to recognize the server, and a short first report is due by then.
   */
  @Test
  void sends_an_overdue_first_message_at_once() {
    ticker.advance(HOUR.plusMinutes(2));

    run(Duration.ofHours(26));

    assertThat(sent).containsExactly(HOUR.plusMinutes(2), HOUR.plusDays(1));
  }

  @Test
  void slow_cycles_cause_no_drift() {
    for (int i = 0; i < 5; i++) {
      mishaps.add(() -> ticker.advance(Duration.ofSeconds(10)));
    }

    run(Duration.ofDays(5));

    assertThat(reported)
        .containsExactly(
            HOUR, HOUR.plusDays(1), HOUR.plusDays(2), HOUR.plusDays(3), HOUR.plusDays(4));
  }

  @Test
  void a_server_that_runs_for_less_than_an_hour_never_reports() {
    run(Duration.ofMinutes(59));

    assertThat(reported).isEmpty();
    assertThat(log).containsExactly(Disclosure.text(IDENTITY, Ids.PERIOD, granted()));
  }

  @Test
  void a_machine_that_slept_for_a_week_sends_once() {
    ticker.sleep(Duration.ofDays(2), Duration.ofDays(9));

    run(Duration.ofDays(11));

    assertThat(sent)
        .containsExactly(
            HOUR, HOUR.plusDays(1), Duration.ofDays(9), HOUR.plusDays(9), HOUR.plusDays(10));
  }

  @Test
  void logs_the_disclosure_once_and_each_message_before_it_is_sent() {
    run(Duration.ofHours(26));

    var message = "Sending usage telemetry to https://example.org/t:\n{\n  \"a\": 1\n}";
    assertThat(log)
        .containsExactly(
            Disclosure.text(IDENTITY, Ids.PERIOD, granted()), message, "<sent>", message, "<sent>");
    assertThat(bodies).containsOnly("{\"a\":1}");
  }

  @Test
  void names_a_refused_key_once_and_with_the_first_message() {
    keyRefusal = Optional.of(IdLifetime.SHORT_KEY.refusal());

    run(Duration.ofDays(3));

    assertThat(keyReadings).containsExactly(HOUR);
    assertThat(log.get(0)).contains("its ids change at least every 90 days.");
    assertThat(log.get(1)).startsWith("Sending usage telemetry");
    assertThat(log)
        .filteredOn(line -> line.contains("pseudonymKey"))
        .containsExactly(log.get(2))
        .allMatch(line -> line.contains("fewer than 16 bytes, so it is not used"));
  }

  @Test
  void names_a_refused_key_that_comes_later_without_a_second_disclosure() {
    ticker.at(Duration.ofHours(2), () -> keyRefusal = Optional.of("is a well-known one"));

    run(Duration.ofDays(3));

    assertThat(log).filteredOn(line -> line.contains("-----")).hasSize(1);
    assertThat(log)
        .containsOnlyOnce("Usage telemetry: this server's pseudonymKey is a well-known one");
  }

  @Test
  void names_each_ignored_setting_once_after_the_disclosure_or_before_the_next_message() {
    var early = LogLine.SETTING_TOO_LATE.with("interval");
    var later = LogLine.SETTING_TOO_LATE.with("ledger");
    ignoredSettings.add(early);
    ticker.at(Duration.ofMinutes(5), () -> ignoredSettings.add(later));

    run(Duration.ofDays(3));

    assertThat(log.subList(1, 3)).containsExactly(early.toString(), later.toString());
    assertThat(log).containsOnlyOnce(early.toString(), later.toString());
  }

  @Test
  void makes_a_message_again_if_a_restriction_came_while_it_was_made() {
    mishaps.add(() -> isLastReportTooDetailed = true);

    run(Duration.ofHours(2));

    assertThat(reported).containsExactly(HOUR, HOUR);
    assertThat(sent).containsExactly(HOUR);
  }

  @Test
  void does_not_retry_a_message_that_a_restriction_has_overtaken() {
    answers.add(STATUS_500);
    ticker.at(HOUR.plusSeconds(1), () -> isLastReportTooDetailed = true);

    run(Duration.ofHours(2));

    assertThat(sent).containsExactly(HOUR);
    assertThat(log.get(log.size() - 1)).contains("no further attempt is made, since a setting");
  }

  @Test
  void logs_and_records_a_message_that_may_not_be_sent() {
    run(consent(Map.of("DO_NOT_TRACK", "1"), true), Duration.ofHours(2));
    run(new Consent.NoEndpoint(null, null, null), Duration.ofHours(3));
    run(new Consent.Forbidden(), Duration.ofHours(4));

    assertThat(sent).isEmpty();
    assertThat(account)
        .containsExactly(
            "not sent: opted out", "not sent: no endpoint", "not sent: forbidden by policy");
    assertThat(log)
        .contains(
            "Usage telemetry, not sent, since you have opted out by setting the environment"
                + " variable DO_NOT_TRACK:\n{\n  \"a\": 1\n}",
            "Usage telemetry, not sent, since no endpoint is set:\n{\n  \"a\": 1\n}");
  }

  @Test
  void reports_an_invalid_opt_out_value_once() {
    Consent out = consent(Map.of("KAFKA_TELEMETRY_OPTOUT", "maybe"), true);

    run(out, Duration.ofDays(3));

    assertThat(sent).isEmpty();
    assertThat(log)
        .containsOnlyOnce(
            "Usage telemetry: neither true nor false, so it counts as opted out: the environment"
                + " variable KAFKA_TELEMETRY_OPTOUT");
  }

  @Test
  void tells_of_a_deprecated_feature_also_after_an_opt_out() {
    deprecated = List.of(new DeprecatedUse("a", "", new Deprecation("", "5.0", "Use b.")));

    run(consent(Map.of("DO_NOT_TRACK", "1"), true), Duration.ofHours(2));

    assertThat(sent).isEmpty();
    assertThat(log)
        .contains(
            "Usage telemetry: this server uses a deprecated feature: a. To be removed in 5.0. Use b.");
  }

  @Test
  void after_the_end_date_reads_nothing_and_says_so_once() {
    run(new Consent.Over(LocalDate.of(2020, 6, 30)), Duration.ofDays(3));

    assertThat(reported).isEmpty();
    assertThat(log)
        .containsOnlyOnce(
            "Usage telemetry: nothing more is collected, since this collection ended on"
                + " 2020-06-30");
  }

  @Test
  void lists_omitted_sections_in_one_line() {
    leftOut = Map.of("gossip", "took too long");

    run(Duration.ofHours(2));

    assertThat(log)
        .contains(
            "Usage telemetry: left out because they could not be read: gossip (took too long)");
  }

  /** A {@code 429:240} asks for 240 seconds. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "nothing",
      textBlock =
          """
          # what the endpoint answers, when something is sent, and what the log says of a failure
          500 500 500 | PT1H PT1H1M PT1H6M PT25H | status 500
          500         | PT1H PT1H1M PT25H        | nothing
          429:240     | PT1H PT1H4M PT25H        | nothing
          429:3600    | PT1H PT25H               | status 429
          404         | PT1H PT25H               | status 404
          """)
  void tries_again_within_the_window_unless_the_failure_is_final(
      String statuses, String times, @Nullable String failure) {
    for (var status : statuses.split(" ", -1)) {
      var parts = status.split(":", -1);
      var after =
          parts.length == 1 ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(parts[1]));
      answers.add(
          new Outcome.Failed(
              Failure.of(Failure.Kind.STATUS, Integer.parseInt(parts[0])),
              after,
              status.equals("404")));
    }

    run(Duration.ofHours(26));

    assertThat(sent).isEqualTo(Stream.of(times.split(" ", -1)).map(Duration::parse).toList());
    assertThat(reported).containsExactly(HOUR, HOUR.plusDays(1));
    assertThat(log)
        .filteredOn(line -> line.contains("could not be sent"))
        .isEqualTo(
            failure == null
                ? List.of()
                : List.of("Usage telemetry: this message could not be sent: " + failure));
  }

  @Test
  void an_opt_out_prevents_further_attempts() {
    answers.add(STATUS_500);
    var out = consent(Map.of("DO_NOT_TRACK", "1"), true);

    consents = () -> sent.isEmpty() ? granted() : out;
    run(Duration.ofHours(2));

    assertThat(sent).containsExactly(HOUR);
    assertThat(log)
        .contains(
            "Usage telemetry: no further attempt is made, since you have opted out by setting the"
                + " environment variable DO_NOT_TRACK");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the first attempt | what comes before the third | the outcome
          true  | stop   | failed: status 500
          true  | optout | abandoned: status 500, then opted out
          false | stop   | not sent: the server stopped
          false | optout | not sent: opted out
          """)
  void says_not_sent_only_if_no_attempt_may_have_left(
      boolean firstHasLeft, String end, String outcome) {
    var refused = new Outcome.Failed(Failure.of(Failure.Kind.NO_CONNECTION), false);
    answers.addAll(List.of(firstHasLeft ? STATUS_500 : refused, refused));
    ticker.at(
        HOUR.plusMinutes(3), end.equals("stop") ? () -> loop.serverStopped() : this::runOptOut);

    run(Duration.ofHours(2));

    assertThat(sent).hasSize(2);
    assertThat(account).last().isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"true, failed: timed out", "false, failed: status 500"})
  void records_the_failure_of_the_last_attempt_that_may_have_left(
      boolean secondHasLeft, String outcome) {
    var refused = new Outcome.Failed(Failure.of(Failure.Kind.NO_CONNECTION), false);
    answers.add(STATUS_500);
    answers.add(new Outcome.Failed(Failure.of(Failure.Kind.TIMED_OUT), secondHasLeft));
    answers.addAll(Collections.nCopies(20, refused));

    run(Duration.ofHours(12));

    assertThat(sent).hasSizeGreaterThan(2);
    assertThat(account).last().isEqualTo(outcome);
  }

  @Test
  void logs_the_command_optout_once_without_waiting_for_a_message() {
    var line = LogLine.STOPPED_BY_COMMAND.with().toString();
    ticker.at(Duration.ofMinutes(5), this::runOptOut);
    ticker.at(Duration.ofMinutes(6), () -> log.add("<a minute later>"));

    run(Duration.ofDays(3));

    assertThat(log).containsOnlyOnce(line).containsSequence(line, "<a minute later>");
    assertThat(sent).isEmpty();
  }

  @Test
  void the_command_optout_stops_a_message_that_is_just_being_logged() {
    logTakes =
        text -> {
          if (text.startsWith("Sending")) {
            runOptOut();
          }
          return true;
        };

    run(Duration.ofHours(2));

    assertThat(sent).isEmpty();
    assertThat(account).containsExactly("sending", "not sent: opted out");
  }

  @Test
  @Timeout(Wait.TIMEOUT_SECONDS)
  void a_confirmation_waits_for_the_attempt_that_is_under_way() throws Exception {
    var command = new Thread(() -> loop.consentAfterAttempt());
    var states = new ArrayList<Thread.State>();
    var settled = Set.of(Thread.State.BLOCKED, Thread.State.TERMINATED);
    duringAttempt =
        () -> {
          command.start();
          states.add(Wait.patiently().until(command::getState, settled::contains));
        };

    run(Duration.ofHours(2));

    command.join();
    assertThat(states).containsExactly(Thread.State.BLOCKED);
  }

  private void runOptOut() {
    isOptedOutByCommand = true;
    consents = () -> consent(Map.of("DO_NOT_TRACK", "1"), true);
    loop.requestConsentCheck();
  }

  /** The times are before the first message, before its retry, and between two messages. */
  @ParameterizedTest
  @CsvSource({
    "PT5M, ''",
    "PT1H1S, 'abandoned: status 500, then forbidden by policy'",
    "PT90M, sent"
  })
  void after_mode_off_it_logs_one_line_and_then_nothing(Duration time, String lastOutcome) {
    hasMarks = true;
    answers.add(STATUS_500);
    ticker.at(
        time,
        () -> {
          isSwitchedOff = true;
          ignoredSettings.add(LogLine.SETTING_TOO_LATE.with("ledger"));
          uses.add(new DeprecatedUse("a", "", new Deprecation("", "5.0", "Use b.")));
          log.clear();
        });

    run(Duration.ofDays(3));

    assertThat(log).containsExactly(LogLine.SWITCHED_OFF.with().toString());
    assertThat(account.isEmpty() ? "" : account.get(account.size() - 1)).isEqualTo(lastOutcome);
  }

  @Test
  void does_not_retry_a_message_with_a_section_that_the_policy_has_dropped(@TempDir Path folder)
      throws Exception {
    answers.add(STATUS_500);
    var policy = Files.writeString(folder.resolve("policy"), "mode=allow\nsections=version");
    var narrower = consent(Map.of("USAGE_TELEMETRY_POLICY", policy.toString()), true);
    consents = () -> sent.isEmpty() ? granted() : narrower;

    run(Duration.ofHours(2));

    assertThat(sent).containsExactly(HOUR);
    assertThat(account).endsWith("abandoned: status 500, then forbidden by policy");
  }

  @Test
  void an_exception_in_a_cycle_does_not_end_the_loop() {
    mishaps.add(() -> {
      throw new IllegalStateException("secret");
    });
    mishaps.add(() -> {
      throw new NoClassDefFoundError("secret");
    });

    run(Duration.ofDays(3));

    assertThat(sent).containsExactly(HOUR.plusDays(2));
    assertThat(log)
        .contains(
            "Usage telemetry: could not complete this report: IllegalStateException",
            "Usage telemetry: could not complete this report: NoClassDefFoundError")
        .noneMatch(line -> line.contains("secret"));
  }

  @Test
  void pauses_while_the_server_is_stopped_and_keeps_its_schedule() {
    ticker.at(Duration.ofHours(3), loop::serverStopped);
    ticker.at(Duration.ofHours(50), loop::serverStarted);
    run(Duration.ofDays(5));

    assertThat(reported).containsExactly(HOUR, HOUR.plusDays(3), HOUR.plusDays(4));
    assertThat(log).containsOnlyOnce(Disclosure.text(IDENTITY, Ids.PERIOD, granted()));
  }

  @Test
  void reports_a_server_that_restarts_every_half_hour() {
    for (long minutes = 20; minutes < 180; minutes += 30) {
      ticker.at(Duration.ofMinutes(minutes), loop::serverStopped);
      ticker.at(Duration.ofMinutes(minutes + 1), loop::serverStarted);
    }
    run(Duration.ofHours(3));

    assertThat(reported).containsExactly(HOUR);
  }

  @Test
  void stops_retrying_silently_if_the_server_stops() {
    answers.add(STATUS_500);
    ticker.at(HOUR.plusSeconds(30), loop::serverStopped);
    run(Duration.ofHours(3));

    assertThat(sent).containsExactly(HOUR);
    assertThat(log).noneMatch(line -> line.contains("could not be sent"));
  }

  @Test
  void sends_logs_and_records_nothing_if_the_server_stops_during_the_report() {
    mishaps.add(loop::serverStopped);
    run(Duration.ofHours(3));

    assertThat(reported).containsExactly(HOUR);
    assertThat(sent).isEmpty();
    assertThat(log).containsExactly(Disclosure.text(IDENTITY, Ids.PERIOD, granted()));
    assertThat(account).isEmpty();
  }

  @Test
  void drops_only_the_report_during_which_the_server_has_restarted() {
    mishaps.add(() -> {
      loop.serverStopped();
      loop.serverStarted();
    });
    run(Duration.ofHours(26));

    assertThat(sent).containsExactly(HOUR.plusDays(1));
    assertThat(account).containsExactly("sending", "sent");
  }

  @Test
  void notifies_the_listener_before_sending_and_of_the_outcome() {
    answers.addAll(List.of(STATUS_500, STATUS_500, STATUS_500));
    run(Duration.ofHours(26));

    assertThat(account)
        .containsExactly(
            "sending",
            "status 500, again after PT1M",
            "status 500, again after PT5M",
            "failed: status 500",
            "sending",
            "sent");
  }

  @Test
  void does_not_send_a_message_that_could_not_be_shown() {
    logTakes = text -> !text.startsWith("Sending") || ticker.now().compareTo(HOUR) > 0;

    run(Duration.ofHours(26));

    assertThat(sent).containsExactly(HOUR.plusDays(1));
    assertThat(account).containsExactly("not sent: it could not be shown", "sending", "sent");
  }

  /** An operator may later send a message that had no endpoint, by hand. */
  @Test
  void without_an_endpoint_records_that_a_message_was_not_shown() {
    logTakes = text -> false;

    run(consent(Map.of(), false), Duration.ofHours(2));

    assertThat(account).containsExactly("not sent: it could not be shown");
  }

  @Test
  void sends_nothing_until_the_disclosure_has_been_shown() {
    logTakes = text -> !text.contains("---------") || ticker.now().compareTo(HOUR) > 0;

    run(Duration.ofHours(50));

    assertThat(sent).containsExactly(HOUR.plusDays(1), HOUR.plusDays(2));
    assertThat(account).startsWith("not sent: it could not be shown");
    assertThat(log)
        .first()
        .asString()
        .startsWith("Usage telemetry, not sent, since it could not be disclosed:");
    assertThat(log).containsOnlyOnce(Disclosure.text(IDENTITY, Ids.PERIOD, granted()));
  }

  @Test
  void names_the_remedy_if_the_console_may_be_the_null_device() {
    logReach = Reach.CONSOLE_OR_NULL_DEVICE;

    run(Duration.ofHours(2));

    assertThat(sent).isEmpty();
    assertThat(account).containsExactly("not sent: it could not be shown");
    assertThat(log)
        .last()
        .asString()
        .contains("cannot tell this console from the null device", "a log file, or redirect");
  }

  @Test
  void a_failing_listener_does_not_stop_the_loop() {
    troubles.add(() -> {
      throw new IllegalStateException("secret");
    });
    run(Duration.ofHours(26));

    assertThat(sent).hasSize(2);
    assertThat(log)
        .contains("Usage telemetry: not recorded: IllegalStateException")
        .noneMatch(line -> line.contains("secret"));
  }

  /** This test and the next one run the loop on its thread, with the JVM's own clock. */
  @Test
  @Timeout(Wait.TIMEOUT_SECONDS)
  void an_interrupt_neither_ends_it_nor_makes_it_spin() throws Exception {
    loop = loop(new Ticker(), HOUR, Duration.ofHours(24));
    var thread = AgentThread.of("usage-telemetry", loop);
    thread.start();
    awaitParked(thread);

    thread.interrupt();

    awaitParked(thread);
    assertThat(thread.isInterrupted()).isFalse();
    loop.end();
    thread.join();
  }

  @Test
  @Timeout(Wait.TIMEOUT_SECONDS)
  void a_server_that_starts_again_wakes_it_and_is_reported_when_the_next_one_is_due()
      throws Exception {
    loop = loop(new Ticker(), Duration.ofMillis(100), Duration.ofMillis(100));
    var thread = AgentThread.of("usage-telemetry", loop);
    thread.start();
    Wait.patiently().until(() -> !reported.isEmpty());
    loop.serverStopped();
    awaitParked(thread);
    reported.clear();

    loop.serverStarted();

    Wait.patiently().until(() -> !reported.isEmpty());
    loop.end();
    thread.join();
  }

  private static void awaitParked(Thread thread) {
    var parked = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);
    Wait.patiently().until(() -> !thread.isInterrupted() && parked.contains(thread.getState()));
  }

  /** Runs a new loop that has this consent from its start. */
  private void run(Consent consent, Duration time) {
    consents = () -> consent;
    loop = loop(ticker, HOUR, Duration.ofHours(24));
    run(time);
  }

  private void run(Duration time) {
    ticker.at(time, loop::end);
    loop.run();
  }

  private TelemetryLoop loop(Ticker clock, Duration first, Duration interval) {
    return new TelemetryLoop(
        IDENTITY,
        sender,
        new Schedule(first, interval, Duration.ZERO),
        new TelemetryLog(
            text -> logTakes.test(text) && log.add(text) ? logReach : Reach.NOBODY,
            text -> Reach.NOBODY,
            ConsoleMode.AUTO,
            false),
        clock,
        List.of(listener),
        SwallowedErrors.discarding());
  }

  private static Consent granted() {
    return consent(Map.of(), true);
  }

  private static Consent consent(Map<String, String> environment, boolean endpoint) {
    return Decisions.of(environment, endpoint ? "endpoint=https://example.org/t" : "");
  }
}
