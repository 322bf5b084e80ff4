package dev.usagetelemetry.java8;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Java 8 backports of newer methods of streams and optional values. */
public final class StreamBackports {

  private StreamBackports() {}

  @Backport(of = Stream.class)
  public static final class OfStream {
    private OfStream() {}

    public static List<Object> toList(Stream<?> stream) {
      return Collections.unmodifiableList(Arrays.asList(stream.toArray()));
    }

    public static Stream<?> ofNullable(@Nullable Object value) {
      return value == null ? Stream.empty() : Stream.of(value);
    }
  }

  @Backport(of = Collectors.class)
  public static final class OfCollectors {
    private OfCollectors() {}

    public static Collector<Object, ?, List<Object>> toUnmodifiableList() {
      return Collectors.collectingAndThen(Collectors.toList(), List::copyOf);
    }

    public static Collector<Object, ?, Set<Object>> toUnmodifiableSet() {
      return Collectors.collectingAndThen(Collectors.toList(), Set::copyOf);
    }

    public static Collector<Object, ?, Map<Object, Object>> toUnmodifiableMap(
        Function<Object, Object> key, Function<Object, Object> value) {
      return Collectors.collectingAndThen(Collectors.toMap(key, value), Map::copyOf);
    }
  }

  @Backport(of = Predicate.class)
  public static final class OfPredicate {
    private OfPredicate() {}

    public static Predicate<Object> not(Predicate<Object> condition) {
      return condition.negate();
    }
  }

  @Backport(of = Optional.class)
  public static final class OfOptional {
    private OfOptional() {}

    public static boolean isEmpty(Optional<?> optional) {
      return !optional.isPresent();
    }

    public static Object orElseThrow(Optional<?> optional) {
      return optional.get();
    }

    public static Optional<?> or(Optional<?> optional, Supplier<Optional<?>> other) {
      return optional.isPresent() ? optional : Objects.requireNonNull(other.get());
    }

    public static Stream<?> stream(Optional<?> optional) {
      return OfStream.ofNullable(optional.orElse(null));
    }

    public static void ifPresentOrElse(
        Optional<?> optional, Consumer<Object> action, Runnable otherwise) {
      if (optional.isPresent()) {
        action.accept(optional.get());
      } else {
        otherwise.run();
      }
    }
  }

  @Backport(of = OptionalLong.class)
  public static final class OfOptionalLong {
    private OfOptionalLong() {}

    public static boolean isEmpty(OptionalLong optional) {
      return !optional.isPresent();
    }

    public static long orElseThrow(OptionalLong optional) {
      return optional.getAsLong();
    }
  }

  @Backport(of = OptionalInt.class)
  public static final class OfOptionalInt {
    private OfOptionalInt() {}

    public static boolean isEmpty(OptionalInt optional) {
      return !optional.isPresent();
    }

    public static int orElseThrow(OptionalInt optional) {
      return optional.getAsInt();
    }
  }
}
