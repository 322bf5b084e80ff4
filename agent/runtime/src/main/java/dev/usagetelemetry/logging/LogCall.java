package dev.usagetelemetry.logging;

import java.lang.reflect.Method;
import java.util.List;

/** A prepared call that writes one text to the server's log. */
public interface LogCall {

  Object logger();

  /**
   * Returns whether the profile names this logger, so that its class is trusted to pass texts on
   * even if it is the server's own.
   */
  default boolean isNamedByProfile() {
    return false;
  }

  /** Returns false if the logger's level is above INFO, so that the text would be dropped. */
  default boolean isEnabled() {
    return true;
  }

  /**
   * Passes the text to the logger unchanged; false if nothing was written, because the logger is
   * disabled or lacks the method.
   */
  boolean write() throws ReflectiveOperationException;

  /** A call that writes nothing, for a logger whose level hides INFO. */
  record Disabled(Object logger) implements LogCall {
    @Override
    public boolean isEnabled() {
      return false;
    }

    @Override
    public boolean write() {
      return false;
    }
  }

  /**
   * A call of a known logging framework's method, by reflection.
   *
   * @param arguments the method's arguments, including the text
   */
  record Through(Object logger, Method method, List<Object> arguments) implements LogCall {
    @Override
    public boolean write() throws ReflectiveOperationException {
      method.invoke(logger, arguments.toArray());
      return true;
    }
  }
}
