package dev.usagetelemetry.java8;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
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
  }
}
