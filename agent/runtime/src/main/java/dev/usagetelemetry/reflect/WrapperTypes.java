package dev.usagetelemetry.reflect;

import java.lang.ref.Reference;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Types that only wrap a value, such as Optional. The agent unwraps them, so that a profile need
 * not call {@code get()}. The command {@code check}, which has only class files, looks them up by
 * name.
 */
public enum WrapperTypes {
  OPTIONAL(Optional.class, Content.ITS_ARGUMENT),
  OPTIONAL_INT(OptionalInt.class, Content.A_NUMBER),
  OPTIONAL_LONG(OptionalLong.class, Content.A_NUMBER),
  OPTIONAL_DOUBLE(OptionalDouble.class, Content.A_NUMBER),
  ATOMIC_BOOLEAN(AtomicBoolean.class, Content.A_FLAG),
  ATOMIC_INTEGER(AtomicInteger.class, Content.A_NUMBER),
  ATOMIC_LONG(AtomicLong.class, Content.A_NUMBER),
  ATOMIC_REFERENCE(AtomicReference.class, Content.ITS_ARGUMENT),
  REFERENCE(Reference.class, Content.ITS_ARGUMENT),
  FUTURE(Future.class, Content.ITS_ARGUMENT);

  /** The declared type of the wrapped value: the wrapper's type argument, a number or a boolean. */
  public enum Content {
    ITS_ARGUMENT,
    A_NUMBER,
    A_FLAG
  }

  private final Class<?> type;
  private final Content inside;

  WrapperTypes(Class<?> type, Content inside) {
    this.type = type;
    this.inside = inside;
  }

  @Nullable Object unwrap(Object box) {
    return switch (this) {
      case OPTIONAL -> ((Optional<?>) box).orElse(null);
      case OPTIONAL_INT -> box.equals(OptionalInt.empty()) ? null : ((OptionalInt) box).getAsInt();
      case OPTIONAL_LONG ->
          box.equals(OptionalLong.empty()) ? null : ((OptionalLong) box).getAsLong();
      case OPTIONAL_DOUBLE ->
          box.equals(OptionalDouble.empty()) ? null : ((OptionalDouble) box).getAsDouble();
      case ATOMIC_BOOLEAN -> ((AtomicBoolean) box).get();
      case ATOMIC_INTEGER -> ((AtomicInteger) box).get();
      case ATOMIC_LONG -> ((AtomicLong) box).get();
      case ATOMIC_REFERENCE -> ((AtomicReference<?>) box).get();
      case REFERENCE -> ((Reference<?>) box).get();
      case FUTURE -> result((Future<?>) box);
    };
  }

  boolean includes(Class<?> subtype) {
    return type.isAssignableFrom(subtype);
  }

  public String typeName() {
    return type.getName();
  }

  public Content inside() {
    return inside;
  }

  /**
   * Returns a future's result without waiting; null if the future is unfinished, canceled or
   * failed.
   */
  private static @Nullable Object result(Future<?> future) {
    if (!future.isDone() || future.isCancelled()) {
      return null;
    }
    if (future instanceof CompletableFuture<?> completable) {
      return completable.isCompletedExceptionally() ? null : completable.getNow(null);
    }
    try {
      return future.get();
    } catch (Exception failed) {
      return null;
    }
  }
}
