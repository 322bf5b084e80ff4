package dev.usagetelemetry.instrument;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.profile.BuiltInProfiles;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class HookIndexTest {

  private static final List<Hook> HOOKS =
      OneServer.profile(
              """
              "capture": {
                "server": { "on": "exit of a.Server.start()", "means": "started" },
                "pool": {
                  "on": "exit of a.Server.change(..)", "take": "argument 1.options.workers",
                  "if": "return.state = 'it's UP'", "after": "server", "keep": "all",
                  "until": "exit of a.Server.drop(int)"
                },
                "stopping": {
                  "on": "entry of a.Server.shutdown()", "if": "this = server", "means": "stopping"
                }
              }
              """)
          .hooks();

  @Test
  void a_hook_survives_being_written_and_parsed() {
    for (var hook : HOOKS) {
      assertThat(HookLine.parse(HookLineWriter.write(hook))).isEqualTo(hook);
    }
  }

  @Test
  void finds_all_hooks_of_a_class_by_its_internal_name() throws Exception {
    var index = read(HookLineWriter.write(HOOKS.get(0)) + "\n" + ofAnother + "\n");
    var lines = Objects.requireNonNull(index.lines("a/Server"));
    assertThat(HookIndex.parse(lines)).containsExactly(HOOKS.get(0), HookLine.parse(ofAnother));
    assertThat(index.lines("a/Other")).isNull();
  }

  @Test
  void dropping_a_profile_keeps_other_hooks_of_the_class() throws Exception {
    var index = read(HookLineWriter.write(HOOKS.get(0)) + "\n" + ofAnother + "\n");
    index.dropProfile("x");
    var lines = Objects.requireNonNull(index.lines("a/Server"));
    assertThat(HookIndex.parse(lines)).containsExactly(HookLine.parse(ofAnother));
  }

  @Test
  void a_profile_that_replaces_a_framework_keeps_its_hook_for_the_configuration() throws Exception {
    var hooks = BuiltInProfiles.read("micronaut").hooks();
    var index = new HookIndex();
    hooks.forEach(hook -> index.add(HookLineWriter.write(hook)));
    index.dropProfile("micronaut");
    assertThat(hooks)
        .filteredOn(hook -> index.lines(hook.className().replace('.', '/')) != null)
        .extracting(Hook::meaning)
        .containsExactly(Hook.Meaning.CONFIGURATION, Hook.Meaning.CONFIGURATION);
  }

  /** A hook of another profile. */
  private final String ofAnother = HookLineWriter.write(HOOKS.get(1)).replace("\tx\t", "\tother\t");

  private static HookIndex read(String text) throws Exception {
    return new HookIndex().read(new ByteArrayInputStream(text.getBytes(UTF_8)));
  }
}
