package dev.usagetelemetry.logging;

import java.lang.reflect.Method;
import java.util.List;

/** A prepared call that writes one text to the server's log. */
public interface LogCall {

  Object logger();

  /**
   * Returns whether the server's profile names this logger. The agent then trusts it to pass texts
   * on, even if it is of no known framework.
   */
  default boolean isNamedByProfile() {
    return false;
  }

  /**
   * Returns false if the logger's level is known to be above INFO, so that the text would be
   * dropped.
   */
  default boolean isEnabled() {
    return true;
  }

  /** Returns whether a library may have started this logging beside the server's own. */
  default boolean isFallback() {
    return false;
  }

  /**
   * Passes the text to the logger unchanged; false if nothing was written, because the logger is
   * disabled or lacks the method.
   */
  boolean write() throws ReflectiveOperationException;

  /** A call that writes nothing, since the logger hides INFO. */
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

  /** A reflective call of a logger's method, with the text among its arguments. */
  record Through(Object logger, Method method, List<Object> arguments, boolean isFallback)
      implements LogCall {
    @Override
    public boolean write() throws ReflectiveOperationException {
      method.invoke(logger, arguments.toArray());
      return true;
    }
  }
}
