package dev.usagetelemetry.profile;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition.Kind;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import dev.usagetelemetry.model.Hook.Point;
import dev.usagetelemetry.model.Hook.Taken;
import dev.usagetelemetry.model.LogDeclaration;
import dev.usagetelemetry.model.Profile;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProfileReaderTest {

  private static final String PROFILE =
      """
      {
        "id": "store",
        "product": "Store",
        "capture": {
          "server": { "on": "exit of a.b.Server.start()", "means": "started" },
          "jobs": {
            "on": ["construction of a.b.Job(int, java.lang.String[])", "entry of a.b.Jobs.add(..)"],
            "take": "argument 1",
            "if": "argument 2 = 'UP'",
            "after": "server", "keep": "all",
            "until": "exit of a.b.Jobs.remove(a.b.Job)"
          }
        },
        "let": { "queues": ["server.queues", "server.oldQueues"] },
        "message": {
          "version": { "version": "server.version()" },
          "cluster": {
            "nodeState": { "state": { "server.leads()": "Leader" }, "else": "Follower" },
            "kind": { "token": "server.kind", "of": { "A1": "First" }, "else": "Other" }
          },
          "queues": { "count": { "count": "queues[where it.open]", "about": "Open queues" } }
        }
      }
      """;

  @Test
  void a_blank_company_counts_as_missing() throws Exception {
    var profile =
        ProfileReader.read(PROFILE.replace("\"Store\",", "\"Store\", \"company\": \" \","));
    assertThat(profile.header().company()).isEmpty();
  }

  @Test
  void reads_a_complete_profile() throws Exception {
    var profile = ProfileReader.read(PROFILE);
    assertThat(profile.rank()).isEqualTo(Profile.Rank.PRODUCT);
    assertThat(profile.hooks()).hasSize(4);
    assertThat(profile.hooks().get(0).meaning()).isEqualTo(Meaning.STARTED);
    assertThat(profile.hooks().get(1))
        .isEqualTo(
            new Hook(
                "store",
                "a.b.Job",
                Point.EXIT,
                "<init>",
                "(I[Ljava/lang/String;)",
                new Taken(1),
                new Hook.Condition(new Taken(2), Kind.TEXT, "UP"),
                "server",
                "jobs",
                Effect.KEEP_ALL,
                Meaning.NOTHING,
                "",
                false,
                List.of()));
    assertThat(profile.hooks().get(2).parameters()).isEmpty();
    assertThat(profile.hooks().get(3).requiredSlot()).isEmpty();
    assertThat(profile.hooks().get(3).effect()).isEqualTo(Effect.DROP);
    assertThat(profile.lets().get("queues")).hasSize(2);
    assertThat(profile.message().keySet()).containsExactly("version", "cluster", "queues");
  }

  @Test
  void a_condition_can_refer_to_another_capture() throws Exception {
    var hooks = ProfileReader.read(PROFILE.replace("= 'UP'", "= server")).hooks();
    assertThat(hooks.get(1).condition())
        .isEqualTo(new Hook.Condition(new Taken(2), Kind.CAPTURED, "server"));
  }

  @Test
  void a_condition_can_wait_for_the_returned_future() throws Exception {
    var atItsExit = PROFILE.replace("entry of", "exit of");
    var hooks =
        ProfileReader.read(atItsExit.replace("argument 2 = 'UP'", "return completes")).hooks();
    assertThat(hooks.get(1).condition())
        .isEqualTo(new Hook.Condition(new Taken(Taken.RETURN), Kind.COMPLETED, ""));
  }

  @Test
  void can_capture_a_field_of_an_argument() throws Exception {
    var hooks = ProfileReader.read(PROFILE.replace("\"argument 1\"", "\"argument 1.options.on\""));
    assertThat(hooks.hooks().get(1).valueToCapture()).isEqualTo(new Taken(1, "options.on"));
  }

  @ParameterizedTest
  @MethodSource("dev.usagetelemetry.profile.BuiltInProfiles#ids")
  void a_built_in_profile_describes_each_field(String id) throws Exception {
    var profile = BuiltInProfiles.read(id);
    assertThat(profile.id()).isEqualTo(id);
    for (var entry : profile.message().values()) {
      var fields =
          entry instanceof Profile.Section section
              ? List.copyOf(section.fields().values())
              : List.of((Field) entry);
      assertThat(fields).allMatch(field -> !field.about().isBlank());
    }
  }

  @ParameterizedTest
  @MethodSource("dev.usagetelemetry.profile.BuiltInProfiles#ids")
  void the_parts_of_a_built_in_profile_exist(String id) throws Exception {
    assertThat(BuiltInProfiles.ids()).containsAll(BuiltInProfiles.read(id).header().parts());
  }

  @Test
  void reads_logging_frameworks_relocated_ones_and_custom_loggers() throws Exception {
    var parts =
        """
        "parts": ["b", "c"],
        "log": ["jboss", "slf4j below com.example.shaded", "logger server.getLog('usage')"]
        """;
    var log = OneServer.profile(parts).header().log();
    assertThat(log.get(0)).isEqualTo(new LogDeclaration.Framework("JBOSS", ""));
    assertThat(log.get(1)).isEqualTo(new LogDeclaration.Framework("SLF4J", "com.example.shaded"));
    assertThat(log.get(2)).isInstanceOf(LogDeclaration.Logger.class);
  }

  @Test
  void rejects_a_profile_that_premain_would_take_long_to_read() {
    var lets = IntStream.range(0, 201).mapToObj(i -> "\"a" + i + "\": \"server.a\"");
    assertThatThrownBy(() ->
            ProfileReader.read(
                PROFILE.replace("\"let\": {", "\"let\": {" + lets.collect(joining(",")) + ",")))
        .hasMessage("a profile has at most 200 lets");
    var hooks = IntStream.range(0, 201).mapToObj(i -> "\"exit of a.B.c" + i + "()\"");
    assertThatThrownBy(() ->
            ProfileReader.read(
                PROFILE.replaceFirst(
                    "\"on\": \"[^\"]*\"", "\"on\": [" + hooks.collect(joining(",")) + "]")))
        .hasMessage("a profile has at most 200 hooks");
  }

  @Test
  void a_conditional_state_can_be_outside_a_section() throws Exception {
    var profile =
        ProfileReader.read(
            PROFILE.replace(
                "\"cluster\": {",
                "\"mode\": { \"state\": { \"server.leads()\": \"Leader\" }, \"else\":"
                    + " \"Unknown\" }, \"cluster\": {"));
    assertThat(profile.message().get("mode"))
        .isInstanceOfSatisfying(
            Field.class, field -> assertThat(field.source()).isInstanceOf(Field.Cases.class));
  }

  @Test
  void a_field_can_have_the_name_of_a_type() throws Exception {
    var profile =
        ProfileReader.read(
            PROFILE.replace("\"kind\": {", "\"state\": { \"flag\": \"server.on\" }, \"kind\": {"));
    assertThat(profile.message().get("cluster"))
        .isInstanceOfSatisfying(
            Profile.Section.class,
            section -> assertThat(section.fields()).containsOnlyKeys("nodeState", "state", "kind"));
  }

  /**
   * A class that several profiles hook may identify at most one of their servers. For the others it
   * is a library: whenever it loads, the agent would wait for a server that is not there.
   */
  @Test
  void no_class_identifies_two_built_in_profiles() throws Exception {
    Map<String, Set<String>> signs = new TreeMap<>();
    for (var id : BuiltInProfiles.ids()) {
      for (var hook : BuiltInProfiles.read(id).hooks()) {
        if (hook.requiredSlot().isEmpty()) {
          signs.computeIfAbsent(hook.className(), name -> new TreeSet<>()).add(id);
        }
      }
    }
    assertThat(signs).allSatisfy((name, profiles) -> assertThat(profiles).as(name).hasSize(1));
  }
}
