package dev.usagetelemetry.attach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.expression.OneServer;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverloadsTest {

  @Test
  void lists_other_overloads_in_profile_syntax() {
    assertThat(otherOverloads("exit of " + Engine.class.getName() + ".start()"))
        .isEqualTo("; the class also has start(boolean), start(java.lang.String, int[])");
  }

  @Test
  void lists_nothing_for_a_wildcard_hook_or_an_unloaded_class() {
    assertThat(otherOverloads("exit of " + Engine.class.getName() + ".start(..)")).isEmpty();
    assertThat(otherOverloads("exit of a.B.start()")).isEmpty();
  }

  private static String otherOverloads(String hook) {
    var capture = "\"capture\": { \"server\": { \"on\": \"%s\", \"means\": \"started\" } }";
    var profile = OneServer.profile(capture.formatted(hook));
    return new Overloads(List.of(String.class, Engine.class))
        .describeOthers(profile.hooks().get(0));
  }

  /** Nobody calls its methods. */
  @SuppressWarnings("unused")
  private static final class Engine {
    void start() {}

    void start(boolean quietly) {}

    void start(String name, int[] ports) {}

    void stop(int after) {}
  }
}
