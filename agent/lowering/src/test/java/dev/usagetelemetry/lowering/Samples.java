package dev.usagetelemetry.lowering;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Ordinary Java 17. Each public method must give the same text after it has been lowered. */
@SuppressWarnings({"EqualsIncompatibleType", "UnusedVariable", "JdkObsolete", "UnnecessaryLambda"})
public final class Samples {

  private Samples() {}

  private sealed interface Shape {
    private String hidden() {
      return "hidden";
    }

    default Supplier<String> later() {
      return () -> hidden();
    }
  }

  private record Point(int x, double y, String name, long z) implements Shape {}

  private record Nothing() implements Shape {}

  private static class Parent {
    private int count = 1;

    private Parent() {}

    private String who() {
      return "parent";
    }

    private static String kind() {
      return "static";
    }
  }

  private static final class Child extends Parent {
    String who() {
      return "child";
    }
  }

  /** The common supertypes of these branches are {@code Record} and {@code Constable}. */
  public static Object branches() {
    var results = new ArrayList<Object>();
    for (var first : List.of(true, false)) {
      var shape = first ? new Point(1, 2, "p", 3) : new Nothing();
      var constant = first ? "text" : MethodHandles.identity(String.class);
      var constants = first ? new String[0] : new java.lang.invoke.MethodHandle[1];
      results.add(shape);
      results.add(constant);
      results.add(constants.length);
    }
    return results;
  }

  public static Object records() {
    var point = new Point(1, Double.NaN, null, 1L << 40);
    return List.of(
        point,
        point.hashCode(),
        point.equals(new Point(1, Double.NaN, null, 1L << 40)),
        point.equals(new Point(2, Double.NaN, null, 1L << 40)),
        point.equals((Object) point.name()),
        new Nothing(),
        new Nothing().hashCode(),
        ((Shape) new Nothing()).equals(point));
  }

  public static Object nestmates() {
    var child = new Child();
    Parent parent = child;
    Supplier<String> bound = parent::who;
    Supplier<Parent> made = Parent::new;
    Shape shape = new Nothing();
    parent.count++;
    return List.of(
        parent.who(),
        child.who(),
        bound.get(),
        made.get().count,
        parent.count,
        Parent.kind(),
        shape.hidden(),
        shape.later().get());
  }

  public static Object concatenation() {
    var point = new Point(1, 2, null, 3);
    return "a\1"
        + point.x()
        + point.y()
        + (char) (point.x() + 'a')
        + point.name()
        + point.z()
        + (point.x() > 0)
        + "\2";
  }

  public static Object collections() {
    return List.of(
        List.of(),
        List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11),
        new TreeSet<>(Set.copyOf(List.of(2, 1, 2))),
        new TreeMap<>(Map.of(1, "a", 2, "b")),
        Map.entry(1, 2),
        Collections.enumeration(Set.of(7)).asIterator().next());
  }

  public static Object refusals() {
    var one = new Point(1, 2, null, 3);
    return List.of(
        thrown(() -> List.of(1, one.name())),
        thrown(() -> Objects.checkIndex(one.x(), 1)),
        thrown(() -> Objects.checkFromIndexSize(one.x(), 0, 1)),
        thrown(() -> Set.of(1, one.x())),
        thrown(() -> Map.of(1, 2, one.x(), 3)),
        thrown(() -> Stream.of(1).toList().add(2)),
        thrown(() -> Optional.ofNullable(one.name()).orElseThrow()),
        thrown(() -> "a".repeat(-one.x())),
        thrown(() -> List.copyOf(new ArrayList<>()).add(1)));
  }

  private static Object thrown(Supplier<?> action) {
    try {
      return action.get();
    } catch (RuntimeException refused) {
      return refused.getClass();
    }
  }

  public static Object streams() {
    return List.of(
        Stream.of(1, null).toList(),
        Stream.of(Optional.of(1), Optional.<Integer>empty()).flatMap(Optional::stream).toList(),
        Stream.of("", "a").filter(String::isBlank).toList(),
        Stream.ofNullable(null).count(),
        Optional.empty().or(() -> Optional.of(3)));
  }

  public static Object texts() {
    var digits = Pattern.compile("\\d");
    return List.of(
        "\u2003 a\u00a0\t".strip(),
        " a ".stripLeading(),
        " a ".stripTrailing(),
        "a\r\nb\rc\n\n".lines().toList(),
        "ab".repeat(2),
        "%s-%d".formatted("a", 1),
        new StringBuilder().isEmpty(),
        digits.matcher("a1b2").replaceAll(found -> "<" + found.group() + ">"),
        URLDecoder.decode("%C3%A4+", StandardCharsets.UTF_8),
        HexFormat.of().formatHex(new byte[] {0, -1, 26}));
  }

  public static Object bytes() throws IOException {
    var in = new ByteArrayInputStream(new byte[20_000]);
    Callable<byte[]> rest = in::readAllBytes;
    var first = in.readNBytes(9000).length;
    try {
      return List.of(first, rest.call().length);
    } catch (Exception impossible) {
      throw new IOException(impossible);
    }
  }

  public static Object jvm() throws ReflectiveOperationException {
    return List.of(
        Runtime.version().feature(),
        String.class.getModule().getName(),
        Samples.class.getModule().isNamed(),
        String[].class.getPackageName(),
        ModuleLayer.boot().findModule("java.logging").isPresent(),
        String.class.getDeclaredField("hash").trySetAccessible(),
        String.class.getMethod("length").trySetAccessible(),
        Parent.class.getDeclaredField("count").trySetAccessible(),
        Stream.of(String.class.getModule()).map(Module::getName).findFirst());
  }

  public static Object handles() {
    var slots = new Object[1];
    Object one = "one";
    Object two = "two";
    var handle = MethodHandles.arrayElementVarHandle(Object[].class);
    var before = (String) handle.getAndSet(slots, 0, one);
    var missed = handle.compareAndSet(slots, 0, two, two);
    var hit = handle.compareAndSet(slots, 0, one, two);
    return List.of(before == null, missed, hit, (Object) handle.getVolatile(slots, 0));
  }
}
