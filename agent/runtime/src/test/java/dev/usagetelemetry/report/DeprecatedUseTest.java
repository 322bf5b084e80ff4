package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.report.MessageAssembler.Occasion;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DeprecatedUseTest {

  private static final String MESSAGE =
      """
      "message": {
        "configuration": {
          "xml": { "flag": "server.xml", "about": "Reads XML", "deprecated": { "removal": "5.0", "instead": "Use ${json}." } },
          "gone": { "flag": "server.gone", "deprecated": {} },
          "mode": { "token": "server.mode", "of": ["Fast", "Safe"], "deprecated": { "Fast": { "removal": "6" } } }
        },
        "oldJobs": { "count": "server.jobs", "deprecated": {} },
        "jobs": { "tally": "server.jobs[*]", "of": ["Cron", "At"], "deprecated": { "At": {} } },
        "allJobs": { "tally": "server.jobs[*]", "of": ["Cron", "At"], "deprecated": {} }
      }
      """;

  @SuppressWarnings("unused") // read by reflection
  private static final class Server {
    boolean xml;
    String mode = "Safe";
    List<String> jobs = List.of();
  }

  private final Server server = new Server();

  @ParameterizedTest
  @EnumSource(Precision.class)
  void names_each_feature_in_the_first_message_that_finds_it_in_use(Precision precision) {
    var assembler = assembler(OneServer.profile(MESSAGE), precision);
    assertThat(news(assembler)).isEmpty();

    server.xml = true;
    server.jobs = List.of("Cron");
    assertThat(assembler.report(Occasion.PREVIEW).deprecated()).isEmpty();
    assertThat(news(assembler))
        .containsExactly(
            "configuration.xml (Reads XML). To be removed in 5.0. Use ${json}.",
            "oldJobs.",
            "allJobs.");

    server.xml = false;
    server.mode = "Fast";
    server.jobs = List.of("Cron", "At");
    assertThat(news(assembler))
        .containsExactly("configuration.mode.Fast. To be removed in 6.", "jobs.At.");
    assertThat(news(assembler)).isEmpty();
    assertThat(assembler.deprecatedInUse()).hasSize(5);
  }

  @Test
  void a_look_between_messages_names_a_feature_in_place_of_the_next_message() {
    var assembler = assembler(OneServer.profile(MESSAGE), Precision.EXACT);
    assertThat(assembler.newlyDeprecated()).isEmpty();

    server.mode = "Fast";

    assertThat(assembler.newlyDeprecated())
        .extracting(DeprecatedUse::feature)
        .containsExactly("configuration.mode.Fast");
    assertThat(assembler.newlyDeprecated()).isEmpty();
    assertThat(news(assembler)).isEmpty();
  }

  @Test
  void a_mark_does_not_change_the_message() {
    server.xml = true;
    server.jobs = List.of("At");
    var unmarked = MESSAGE.replaceAll(", \"deprecated\": .* \\}", " }");

    assertThat(unmarked).doesNotContain("deprecated");
    assertThat(message(unmarked)).containsKey("jobs").isEqualTo(message(MESSAGE));
  }

  private Map<String, MessagePart> message(String parts) {
    var report = assembler(OneServer.profile(parts), Precision.EXACT).report(Occasion.MESSAGE);
    return report
        .sending(key -> !key.startsWith("environment"), (key, token) -> true)
        .message()
        .parts();
  }

  private static List<String> news(MessageAssembler assembler) {
    return assembler
        .report(Occasion.MESSAGE)
        .sending(key -> false, (key, token) -> false)
        .deprecated()
        .stream()
        .map(DeprecatedUse::describe)
        .toList();
  }

  private MessageAssembler assembler(Profile profile, Precision precision) {
    return new MessageAssembler(
        profile,
        occasion -> OneServer.readings(profile, server),
        occasion -> List.of(),
        () -> 0,
        Clock.systemUTC(),
        new Detail(precision, Ids.PERIOD, "", false),
        SwallowedErrors.discarding());
  }
}
