package dev.usagetelemetry.logging;

import java.lang.reflect.Method;
import java.util.List;

/** A prepared call that writes one text to the server's log. */
public interface LogCall {

  /**
   * Returns the logger that the call writes to, which belongs to a logging framework or a façade.
   */
  Object logger();

  /**
   * Returns whether the profile names this logger, and so vouches that the server's own logger
   * class passes texts on.
   */
  default boolean isNamedByProfile() {
    return false;
  }

  /** Returns false if the logger's level is above INFO, so that the text would be dropped. */
  default boolean isEnabled() {
    return true;
  }

  /** Passes the text to the logger unchanged; false if the logger has no such method. */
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
