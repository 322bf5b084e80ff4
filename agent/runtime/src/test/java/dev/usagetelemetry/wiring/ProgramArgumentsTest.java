package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An opt-out counts after the jar too, where the JVM hands it to the program. */
class ProgramArgumentsTest {

  private final Jvm jvm = new Jvm();

  @ParameterizedTest
  @CsvSource({
    "-Dusage.telemetry.optout=true,    usage.telemetry.optout",
    "--usage.telemetry.optout=true,    usage.telemetry.optout",
    "usage.telemetry.optout=true,      usage.telemetry.optout",
    "-Dusage.telemetry.optout,         usage.telemetry.optout",
    "--usage.telemetry.opt-out,        usage.telemetry.opt-out",
    "DO_NOT_TRACK=true,                DO_NOT_TRACK",
    "DO_NOT_TRACK=,                    DO_NOT_TRACK",
    "--do-not-track,                   do-not-track",
    "USAGE_TELEMETRY_DISABLED=1,       USAGE_TELEMETRY_DISABLED",
    "KAFKA_TELEMETRY_OPTOUT=yes,       KAFKA_TELEMETRY_OPTOUT",
    "-Dusage.telemetry.optin=false,    usage.telemetry.optin",
    "--usage.telemetry.enabled=false,  usage.telemetry.enabled",
    "--disable-kafka-telemetry,        disable-kafka-telemetry",
    "DO_NOT_TRACK=1 DO_NOT_TRACK=0,    DO_NOT_TRACK",
    "DO_NOT_TRACK=0  DO_NOT_TRACK=1,   DO_NOT_TRACK"
  })
  void an_argument_opts_out_and_the_disclosure_names_it(String words, String name)
      throws Exception {
    startWith(words);

    assertThat(consent().describe()).isEqualTo("opted out by the program's argument " + name);
    assertThat(jvm.disclosure("kafka"))
        .contains("opted out by setting the program's argument " + name + ": nothing is sent.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Dusage.telemetry.optout=false",
        "DO_NOT_TRACK=0",
        "--usage.telemetry.enabled=true",
        "--usage-telemetry",
        "--topic do_not_track",
        "--conf spark.executor.extraJavaOptions=-Dusage.telemetry.optout=true",
        "--my.usage.telemetry.optout=true",
        "TOMCAT_TELEMETRY_OPTOUT=true",
        "-Dusage.telemetry.consent=opt-in",
        "-Dusage.telemetry.config=missing.properties",
        "-Dusage.telemetry.endpoint=https://other.example.org/",
        "-D -- = -D= --="
      })
  void other_words_change_nothing(String words) throws Exception {
    startWith(words);

    assertThat(consent().describe()).isEqualTo("nobody has opted out");
  }

  @Test
  void an_argument_never_opts_in() throws Exception {
    startWith("KAFKA_TELEMETRY_OPTIN=true USAGE_TELEMETRY_OPTIN=true -Dusage.telemetry.optin=true");
    jvm.arguments += ",consent=opt-in";

    assertThat(consent()).isInstanceOf(Consent.NotOptedIn.class);
  }

  @Test
  void an_unclear_value_opts_out_and_is_not_shown() throws Exception {
    startWith("--password=secret DO_NOT_TRACK=top=secret secret");

    assertThat(consent().unclearOptOuts()).containsExactly("the program's argument DO_NOT_TRACK");
    assertThat(consent().notSent() + jvm.disclosure("kafka")).doesNotContain("secret", "password");
  }

  @Test
  void the_argument_of_a_library_removes_only_its_data() throws Exception {
    startWith("HIKARICP_TELEMETRY_OPTOUT=true");
    var agent = jvm.agent();
    var profiles = agent.profiles();

    assertThat(agent.consent().excludes(profiles.header("hikaricp"), profiles.header("kafka")))
        .isTrue();
    assertThat(consent()).isInstanceOf(Consent.Granted.class);
  }

  private void startWith(String words) {
    jvm.arguments = "endpoint=https://telemetry.example.org/";
    jvm.process.properties.put("sun.java.command", "server.jar " + words);
  }

  private Consent consent() throws Exception {
    var agent = jvm.agent();
    return agent.consentFor(agent.profiles().header("kafka"));
  }
}
