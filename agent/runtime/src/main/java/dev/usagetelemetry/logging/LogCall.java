package dev.usagetelemetry.logging;

import java.lang.reflect.Method;
import java.util.List;

/** A text to write to the server's log. */
public interface LogCall {

  /** The logger, of the framework or of a façade. */
  Object logger();

  /** Whether the profile says that this logger of the server's own passes texts on. */
  default boolean isNamedByProfile() {
    return false;
  }

  /** False if the logger's level is above INFO. */
  default boolean isEnabled() {
    return true;
  }

  /** Passes the text to the logger unchanged; false if the logger has no such method. */
  boolean write() throws ReflectiveOperationException;

  /** For a logger whose level hides INFO. */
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
   * Written by a method of a known framework.
   *
   * @param arguments of the method, including the text
   */
  record Through(Object logger, Method method, List<Object> arguments) implements LogCall {
    @Override
    public boolean write() throws ReflectiveOperationException {
      method.invoke(logger, arguments.toArray());
      return true;
    }
  }
}
