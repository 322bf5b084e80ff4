package dev.usagetelemetry.instrument;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition;
import dev.usagetelemetry.model.Hook.Condition.Kind;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import dev.usagetelemetry.model.Hook.Point;
import dev.usagetelemetry.model.Hook.Taken;
import java.beans.Expression;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodTooLargeException;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads and runs woven classes, since the JVM's verifier is the strictest check of the weaver. */
@SuppressWarnings("ReferenceEquality") // Asks whether an object is the very same.
public class WeaverTest { // public for the classes that it weaves

  private static final Taken THIS = new Taken(Taken.THIS);
  private static final Taken RETURN = new Taken(Taken.RETURN);

  /**
   * The values that woven code has passed, in order: the captured one, then the tested one if there
   * is a condition.
   */
  private static final List<List<@Nullable Object>> FIRED = new ArrayList<>();

  private final List<Hook> placed = new ArrayList<>();
  private final List<Hook> unavailable = new ArrayList<>();

  /** A server to weave. */
  public static class Target implements Supplier<String> {
    public final String name;

    public Target() {
      this("default");
    }

    public Target(String name) {
      this.name = name;
    }

    public int early(int value, long wide, String text) {
      if (value < 0) {
        return -1;
      }
      if (wide > 10) {
        return text.length();
      }
      return value;
    }

    @Override
    public String get() {
      return name;
    }

    public void fails() {
      throw new IllegalStateException("on purpose");
    }

    public static String make(double ratio, boolean really) {
      return really ? "made " + ratio : "not";
    }

    public void every(
        boolean z, char c, byte b, short s, int i, long j, float f, double d, String text) {}

    public void over(String text) {}

    public void over(int number) {}

    public long wide() {
      return 5_000_000_000L;
    }

    public boolean flag() {
      return true;
    }

    public char letter() {
      return 'x';
    }

    public byte small() {
      return 3;
    }

    public short shorter() {
      return 4;
    }

    public float real() {
      return 1.5f;
    }

    public double precise() {
      return 2.5;
    }

    public int whole() {
      return 7;
    }

    public Object nothing() {
      return "object";
    }
  }

  /** All its methods are abstract. */
  abstract static class Bodiless {
    abstract Object bodiless();

    @Override
    public abstract int hashCode();

    @Override
    public abstract boolean equals(@Nullable Object other);
  }

  /** An interface to weave. */
  interface Bodied {
    default String bodied() {
      return "body";
    }
  }

  /** Receives the calls of woven code. */
  public static void signal(@Nullable Object captured, Class<?> host, int hook) {
    FIRED.add(java.util.Collections.singletonList(captured));
    assertThat(host.getName()).isEqualTo(Target.class.getName());
  }

  public static void signal(
      @Nullable Object captured, @Nullable Object tested, Class<?> host, int hook) {
    FIRED.add(java.util.Arrays.asList(captured, tested));
    assertThat(host.getName()).isEqualTo(Target.class.getName());
  }

  public static void count(@Nullable Object taken, @Nullable Object tested, int hook) {
    FIRED.add(java.util.Arrays.asList(taken, tested));
  }

  @Test
  void a_counter_gets_only_the_values_that_it_needs() throws Exception {
    var isThree = new Condition(RETURN, Kind.TEXT, "3");
    var target =
        woven(
            counter("wide", RETURN, null),
            counter("whole", RETURN, null, "7"),
            counter("small", THIS, isThree),
            counter("early", new Taken(3), isThree, "abc"));
    call(target, "wide");
    call(target, "whole");
    call(target, "small");
    call(target, "early", 5, 11L, "abc");
    assertThat(FIRED)
        .map(String::valueOf)
        .containsExactly("[null, null]", "[7, null]", "[null, 3]", "[abc, 3]");
  }

  @Test
  void a_call_through_a_bridge_method_counts_once() throws Exception {
    var target = (Supplier<?>) woven(counter("get", THIS, null));
    assertThat(target.get()).isEqualTo("named");
    assertThat(FIRED).hasSize(1);
  }

  @Test
  void a_new_object_counts_once_whichever_constructors_it_runs() throws Exception {
    var target = woven(counter("<init>", THIS, null));
    var unused = target.getClass().getConstructor().newInstance();
    assertThat(FIRED).hasSize(2);
  }

  @Test
  void a_class_file_from_before_java_5_gets_its_counters() throws Exception {
    var old = CopyingLoader.classFile(Bodied.class);
    old[7] = Opcodes.V1_4;
    var counter = counter("bodied", THIS, null);
    var capture = hook(Point.EXIT, "bodied", "()", THIS, null);
    assertThat(weave(old, counter, capture)).isNotNull();
    assertThat(placed).containsExactly(counter);
  }

  @Test
  void a_counter_is_not_in_place_if_its_method_has_no_room_for_it() {
    var full = new ClassWriter(0);
    full.visit(Opcodes.V1_8, 0, "a/Full", null, "java/lang/Object", null);
    var method = full.visitMethod(Opcodes.ACC_STATIC, "run", "()V", null, null);
    for (var size = 1; size < 65_535; size++) {
      method.visitInsn(Opcodes.NOP);
    }
    method.visitInsn(Opcodes.RETURN);
    method.visitMaxs(0, 0);
    var classFile = full.toByteArray();
    assertThatThrownBy(() -> weave(classFile, counter("run", THIS, null)))
        .isInstanceOf(MethodTooLargeException.class);
    assertThat(placed).isEmpty();
  }

  @Test
  void every_normal_exit_of_a_method_with_wide_arguments_fires() throws Exception {
    var target = woven(hook(Point.EXIT, "early", "", new Taken(3), null));
    assertThat(call(target, "early", -5, 1L, "a")).isEqualTo(-1);
    assertThat(call(target, "early", 5, 11L, "abc")).isEqualTo(3);
    assertThat(call(target, "early", 5, 1L, "abcd")).isEqualTo(5);
    assertThat(FIRED).containsExactly(List.of("a"), List.of("abc"), List.of("abcd"));
  }

  @Test
  void an_exit_by_exception_does_not_fire_and_the_exception_stays_the_same() throws Exception {
    var target = woven(hook(Point.EXIT, "fails", "()", THIS, null));
    assertThatThrownBy(() -> call(target, "fails"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("on purpose");
    assertThat(FIRED).isEmpty();
  }

  @Test
  void an_entry_fires_before_the_body_even_if_that_throws() throws Exception {
    var target = woven(hook(Point.ENTRY, "fails", "()", THIS, null));
    assertThatThrownBy(() -> call(target, "fails")).hasMessage("on purpose");
    assertThat(FIRED).containsExactly(List.of(target));
  }

  @Test
  void a_constructor_fires_at_its_exit_and_with_its_parameters_once() throws Exception {
    var target = woven(hook(Point.EXIT, "<init>", "(Ljava/lang/String;)", THIS, null));
    assertThat(FIRED).containsExactly(List.of(target));
  }

  @Test
  void an_unfinished_object_is_never_captured() throws Exception {
    woven(hook(Point.ENTRY, "<init>", "(Ljava/lang/String;)", THIS, null));
    assertThat(FIRED).isEmpty();
    assertThat(unavailable).hasSize(1);
  }

  @Test
  void a_static_method_has_no_this_but_arguments() throws Exception {
    var target = woven(hook(Point.EXIT, "make", "", THIS, null));
    call(target, "make", 0.5, true);
    assertThat(FIRED).containsExactly(java.util.Collections.singletonList(null));
    woven(
        hook(Point.ENTRY, "make", "", new Taken(2), new Condition(new Taken(1), Kind.TEXT, "0.5")));
  }

  @Test
  void one_overload_is_told_from_another_by_its_parameters() throws Exception {
    var target = woven(hook(Point.EXIT, "over", "(I)", new Taken(1), null));
    call(target, "over", "text");
    call(target, "over", 12);
    assertThat(FIRED).containsExactly(List.of(12));
  }

  @ParameterizedTest
  @CsvSource({
    "wide,5000000000",
    "flag,true",
    "letter,x",
    "small,3",
    "shorter,4",
    "real,1.5",
    "precise,2.5",
    "whole,7",
    "nothing,object"
  })
  void a_return_value_of_any_type_is_captured_and_still_returned(String method, String value)
      throws Exception {
    var target = woven(hook(Point.EXIT, method, "()", RETURN, null));
    assertThat(Objects.toString(call(target, method))).isEqualTo(value);
    assertThat(FIRED).hasSize(1);
    assertThat(Objects.toString(FIRED.get(0).get(0))).isEqualTo(value);
  }

  @Test
  void a_condition_hands_the_tested_value_over_whatever_is_captured() throws Exception {
    var target =
        woven(
            hook(Point.EXIT, "early", "", THIS, new Condition(RETURN, Kind.TEXT, "3")),
            hook(Point.EXIT, "wide", "", RETURN, new Condition(RETURN, Kind.TEXT, "x")),
            hook(Point.EXIT, "make", "", RETURN, new Condition(new Taken(2), Kind.TEXT, "true")));
    call(target, "early", 5, 11L, "abc");
    call(target, "wide");
    call(target, "make", 0.5, true);
    assertThat(FIRED)
        .containsExactly(
            List.of(target, 3), List.of(5_000_000_000L, 5_000_000_000L), List.of("made 0.5", true));
  }

  @Test
  void two_hooks_on_one_method_both_fire() throws Exception {
    var target =
        woven(
            hook(Point.ENTRY, "whole", "()", THIS, null),
            hook(Point.EXIT, "whole", "()", RETURN, null));
    call(target, "whole");
    assertThat(FIRED).containsExactlyInAnyOrder(List.of(target), List.of(7));
  }

  @ParameterizedTest
  @CsvSource({"1,true", "2,x", "3,3", "4,4", "5,5", "6,5000000000", "7,1.5", "8,2.5", "9,text"})
  void an_argument_of_any_type_is_captured_at_entry_and_exit(int argument, String value)
      throws Exception {
    var target =
        woven(
            hook(Point.ENTRY, "every", "", new Taken(argument), null),
            hook(Point.EXIT, "every", "", new Taken(argument), null));
    call(target, "every", true, 'x', (byte) 3, (short) 4, 5, 5_000_000_000L, 1.5f, 2.5, "text");
    assertThat(FIRED).hasSize(2).allMatch(fired -> value.equals(Objects.toString(fired.get(0))));
  }

  @Test
  void an_argument_of_a_constructor_can_be_taken_before_the_object_is_one() throws Exception {
    woven(hook(Point.ENTRY, "<init>", "(Ljava/lang/String;)", new Taken(1), null));
    assertThat(FIRED).containsExactly(List.of("named"));
  }

  @Test
  void a_constructor_that_calls_another_fires_once_for_each_that_is_hooked() throws Exception {
    var target = woven(hook(Point.EXIT, "<init>", "", THIS, null));
    FIRED.clear();
    var second = target.getClass().getConstructor().newInstance();
    assertThat(FIRED).hasSize(2).allMatch(fired -> fired.get(0) == second);
  }

  @Test
  void a_default_method_of_an_interface_is_woven() throws Exception {
    var hook = hook(Point.EXIT, "bodied", "()", RETURN, null);
    assertThat(weave(CopyingLoader.classFile(Bodied.class), hook)).isNotNull();
    assertThat(placed).containsExactly(hook);
  }

  /** The JVM allows no new members in a class that is already loaded. */
  @Test
  void only_bodies_change() throws Exception {
    var changed = woven(hook(Point.EXIT, "early", "", THIS, null)).getClass();
    assertThat(members(changed)).isEqualTo(members(Target.class));
  }

  private static List<String> members(Class<?> type) {
    return Stream.concat(
            Stream.of(type.getDeclaredMethods()).map(Method::toString),
            Stream.of(type.getDeclaredFields()).map(Field::toString))
        .sorted()
        .toList();
  }

  @Test
  void a_class_file_of_a_newer_jdk_is_woven_and_keeps_its_version() throws Exception {
    var newer = classFile();
    newer[7] = Opcodes.V27 + 3;
    var before = newer.clone();
    var woven = weave(newer, hook(Point.EXIT, "whole", "()", THIS, null));
    assertThat(woven).isNotNull();
    assertThat(woven[7]).isEqualTo(newer[7]);
    assertThat(newer).as("the JVM's own array").isEqualTo(before);
  }

  @Test
  void a_hook_without_a_place_is_reported_and_nothing_is_changed() throws Exception {
    var missing = hook(Point.EXIT, "noSuch", "()", THIS, null);
    var noReturn = hook(Point.EXIT, "over", "(I)", RETURN, null);
    var bodiless = hook(Point.EXIT, "bodiless", "()", THIS, null);
    var redeclared = hook(Point.ENTRY, "hashCode", "()", THIS, null);
    var tooOld = hook(Point.EXIT, "whole", "()", THIS, null);
    var old = classFile();
    old[7] = Opcodes.V1_4; // such a class cannot push itself

    assertThat(weave(classFile(), missing, noReturn)).isNull();
    assertThat(weave(CopyingLoader.classFile(Bodiless.class), bodiless, redeclared)).isNull();
    assertThat(weave(old, tooOld)).isNull();
    assertThat(unavailable).containsExactly(missing, noReturn, bodiless, redeclared, tooOld);
    assertThat(placed).isEmpty();
  }

  private Object woven(Hook... hooks) throws Exception {
    FIRED.clear();
    var changed = weave(classFile(), hooks);
    var bytes = changed == null ? classFile() : changed;
    return new CopyingLoader(WeaverTest.class.getClassLoader())
        .define(Target.class, bytes, null)
        .getConstructor(String.class)
        .newInstance("named");
  }

  private byte @Nullable [] weave(byte[] classFile, Hook... hooks) {
    var receiver =
        new SignalReceiver() {
          @Override
          public void woven(List<Hook> inPlace, List<Hook> missing) {
            placed.addAll(inPlace);
            unavailable.addAll(missing);
          }
        };
    return new Weaver(WeaverTest.class.getName().replace('.', '/'), hook -> 0, receiver)
        .weave(classFile, List.of(hooks));
  }

  private static Hook hook(
      Point point, String method, String parameters, Taken take, @Nullable Condition condition) {
    return new Hook(
        "test",
        Target.class.getName(),
        point,
        method,
        parameters,
        take,
        condition,
        "",
        "slot",
        Effect.KEEP_LATEST,
        Meaning.NOTHING,
        "",
        false,
        List.of());
  }

  private static Hook counter(
      String method, Taken take, @Nullable Condition condition, String... texts) {
    return new Hook(
        "test",
        Target.class.getName(),
        Point.EXIT,
        method,
        "",
        take,
        condition,
        "",
        "slot",
        Effect.COUNT,
        Meaning.NOTHING,
        "",
        false,
        List.of(texts));
  }

  private static @Nullable Object call(Object target, String name, Object... arguments)
      throws Exception {
    return new Expression(target, name, arguments).getValue();
  }

  private static byte[] classFile() throws IOException {
    return CopyingLoader.classFile(Target.class);
  }
}
