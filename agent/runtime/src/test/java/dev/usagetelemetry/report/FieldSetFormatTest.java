package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.profile.ProfileReader;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operators have these names in their settings. Never change one to make this test pass. */
class FieldSetFormatTest {

  /** Has a field of each kind. */
  private static final String PROFILE =
      """
      {
        "id": "pinned", "product": "Pinned",
        "capture": { "server": { "on": "exit of a.Server.start()", "means": "started" } },
        "message": {
          "version": { "version": "server.version" },
          "cluster": {
            "nodeId": { "id": "server.id" },
            "epoch": { "number": "server.epoch" },
            "size": { "count": "server.nodes" },
            "secure": { "flag": "server.secure" },
            "mode": { "token": "server.mode", "of": { "b": "Fast", "a": "Slow" }, "else": "Other" }
          },
          "kinds": { "tally": "server.kinds", "of": { "q": "Queue", "t": "Topic" } },
          "gossip": {
            "members": "server.nodes", "id": "it.id", "state": "it.state",
            "of": { "l": "Leader", "f": "Follower" }
          }
        }
      }
      """;

  /** The names are those that release a9317359 gave. */
  @ParameterizedTest
  @CsvSource({
    "EXACT, PERIOD, 5ec79cfccdad81db",
    "EXACT, PROCESS, 7b8336f877e20f00",
    "COARSE, PERIOD, 3a7a1cd8cd7c61bc",
    "STRICT, NONE, 0363889edf1865a5",
  })
  void a_released_name_stays_valid(Precision precision, Ids ids, String name) throws Exception {
    var fields = FieldSet.of(ProfileReader.read(PROFILE), List.of(), precision, ids);

    assertThat(fields.name()).isEqualTo(name);
    assertThat(FieldSet.find(name, fields.line())).contains(fields);
  }
}
