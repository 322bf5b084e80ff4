package dev.usagetelemetry.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a profile reads of classes that the server has loaded, but has not initialized. */
public class UninitializedClassesTest {

  private static final Profile PROFILE = OneServer.profile("");

  /** The classes whose initializer has run, which must be none. */
  private static final List<String> WOKEN = new ArrayList<>();

  static class Used {
    static int workers = 4;
  }

  static class Unused extends Used implements Queue {
    static final boolean QUIET = WOKEN.add("Unused");

    static boolean isQuiet() {
      return QUIET;
    }

    @Override
    public int depth(int lane) {
      return 0;
    }
  }

  public interface Queue {
    boolean BOUNDED = WOKEN.add("Queue");

    int depth(int lane);
  }

  enum Mode {
    FAST;

    static {
      WOKEN.add("Mode");
    }
  }

  enum Level {
    HIGH
  }

  static final class Shop implements Queue {
    final Set<Mode> modes = new HashSet<>();
    final Map<Mode, Integer> limits = new HashMap<>();
    final Level level = Level.HIGH;

    @Override
    public int depth(int lane) {
      return 21 / lane;
    }

    boolean isIn(Mode mode) {
      return true;
    }

    boolean isIn(Object other) {
      return false;
    }

    int rank(Mode mode) {
      return 1;
    }

    int rank(Level other) {
      return 2;
    }

    int rank(Object other) {
      return 3;
    }
  }

  private final Shop shop = new Shop();
  private final Class<?>[] loaded = {Shop.class, Unused.class, Queue.class, Mode.class};

  @AfterEach
  void no_initializer_has_run() {
    assertThat(WOKEN).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static(@Unused).QUIET",
        "static(@Unused).isQuiet()",
        "static(@Shop).BOUNDED",
        "static(@Mode).FAST",
        "static(@Mode).values()",
        "static(@Mode).valueOf('FAST')",
        "server.isIn('FAST')"
      })
  void a_member_is_absent_for_a_field_and_withheld_for_an_opt_out(String member) {
    assertThat(value(Purpose.INTERNAL, member)).isNull();
    assertThat(value(Purpose.INTERNAL, member, "7")).isEqualTo(7);

    assertThatThrownBy(() -> value(Purpose.SWITCH, member + " exists", "false"))
        .isInstanceOf(ReadingFailed.class)
        .hasMessageContaining("has not initialized");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          static(@Unused).workers                 | 4
          static(@Unused).missing exists          | false
          class(@Unused) exists                   | true
          server.depth(3)                         | 7
          server.rank('HIGH')                     | 2
          server.modes.contains('FAST')           | false
          server.limits.getOrDefault('FAST', 9)   | 9
          static(@Unused).QUIET or server exists  | true
          """)
  void what_needs_no_initializer_is_still_read(String expression, String expected) {
    assertThat(Used.workers).as("the server uses this class").isPositive();

    assertThat(value(Purpose.INTERNAL, expression)).hasToString(expected);
    assertThat(value(Purpose.SWITCH, expression)).hasToString(expected);
  }

  @Test
  void an_exception_behind_an_uninitialized_interface_is_named() {
    assertThatThrownBy(() -> value(Purpose.INTERNAL, "server.depth(0)"))
        .hasMessage("threw java.lang.ArithmeticException");
  }

  private @Nullable Object value(Purpose purpose, String... alternatives) {
    var expressions =
        List.of(alternatives).stream()
            .map(each -> each.replace("@", UninitializedClassesTest.class.getName() + "$"))
            .toArray(String[]::new);
    return OneServer.readings(purpose, PROFILE, shop, loaded)
        .first(OneServer.alternatives(PROFILE, expressions), null);
  }
}
