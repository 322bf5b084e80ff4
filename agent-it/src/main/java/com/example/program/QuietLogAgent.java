package com.example.program;

import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Makes the log of a running server drop lines at INFO, as an operator could in its configuration.
 * It changes every logging framework that the server has loaded, through that framework's own API.
 *
 * <p>It also runs on Java 8, so it uses no newer method, and no {@code +} for strings.
 */
public final class QuietLogAgent {

  /** The JDK holds its loggers weakly. */
  private static final List<Logger> KEPT = new ArrayList<>();

  private final boolean byThreshold;
  private final String level;

  private QuietLogAgent(boolean byThreshold) {
    this.byThreshold = byThreshold;
    this.level = byThreshold ? "INFO" : "WARN";
  }

  /**
   * Called by the JVM.
   *
   * @param how {@code level} sets the root logger to WARN; {@code threshold} sets it to INFO and
   *     gives each of its outputs a threshold of WARN
   */
  public static void agentmain(String how, Instrumentation jvm) throws Exception {
    var agent = new QuietLogAgent(how.equals("threshold"));
    for (Class<?> type : jvm.getAllLoadedClasses()) {
      var name = type.getName();
      if (name.endsWith("org.slf4j.LoggerFactory") && (int) of(type, "INITIALIZATION_STATE") == 3) {
        agent.slf4j(call(type, "getILoggerFactory"));
      } else if (name.endsWith("log4j.core.appender.AbstractManager")) {
        // A server may keep its context to itself, but each of its outputs has a manager.
        for (var manager : ((Map<?, ?>) of(type, "MAP")).values()) {
          agent.log4j2(callOrNull(manager, "getLoggerContext"));
        }
      } else if (name.equals("org.apache.logging.log4j.core.LoggerContext")) {
        var factory = call(sibling(type, "org.apache.logging.log4j.LogManager"), "getFactory");
        if (factory.getClass().getSimpleName().equals("Log4jContextFactory")) {
          for (var context : (List<?>) call(call(factory, "getSelector"), "getLoggerContexts")) {
            agent.log4j2(context);
          }
        }
      } else if (name.equals("java.util.logging.LogManager$RootLogger")) {
        agent.jdk();
      }
    }
  }

  private void slf4j(Object factory) throws ReflectiveOperationException {
    var root = call(factory, "getLogger", "ROOT");
    var name = root.getClass().getName();
    if (name.endsWith("logback.classic.Logger")) {
      call(root, "setLevel", of(call(root, "getLevel").getClass(), level));
      var filters = sibling(root.getClass(), name.replace("Logger", "filter.ThresholdFilter"));
      var appenders = (Iterator<?>) call(root, "iteratorForAppenders");
      while (byThreshold && appenders.hasNext()) {
        var filter = filters.getConstructor().newInstance();
        call(filter, "setLevel", "WARN");
        call(filter, "start");
        var appender = appenders.next();
        // Dropwizard's own configuration has no way to filter the appender that counts.
        if (!appender.getClass().getSimpleName().equals("InstrumentedAppender")) {
          call(appender, "clearAllFilters");
          call(appender, "addFilter", filter);
        }
      }
    } else if (name.matches(".*\\.(Reload4j|Log4j)LoggerAdapter")) {
      var logger = of(root, "logger");
      var levels = call(logger, "getLevel").getClass();
      call(logger, "setLevel", of(levels, level));
      for (var appender : Collections.list((Enumeration<?>) call(logger, "getAllAppenders"))) {
        call(appender, "setThreshold", of(levels, byThreshold ? "WARN" : "ALL"));
      }
    } else if (name.endsWith(".JettyLogger")) {
      // Neither this framework nor the next has thresholds.
      call(root, "setLevel", of(call(root, "getLevel").getClass(), "WARN"));
    } else if (name.endsWith(".SimpleLogger")) {
      var logger = call(factory, "getLogger", "usage.telemetry");
      var field = logger.getClass().getDeclaredField("currentLogLevel");
      field.setAccessible(true);
      field.set(logger, of(logger.getClass(), "LOG_LEVEL_WARN"));
    }
  }

  private void log4j2(@Nullable Object context) throws ReflectiveOperationException {
    if (context == null) {
      return;
    }
    var root = call(call(context, "getConfiguration"), "getRootLogger");
    var levels = call(root, "getLevel").getClass();
    call(root, "setLevel", of(levels, level));
    if (byThreshold) {
      var name = context.getClass().getName();
      var library = name.substring(0, Math.max(0, name.indexOf("org.apache.logging.")));
      var filters =
          sibling(
              root.getClass(),
              library.concat("org.apache.logging.log4j.core.filter.ThresholdFilter"));
      for (var appender : ((Map<?, ?>) call(root, "getAppenders")).values()) {
        call(appender, "addFilter", call(filters, "createFilter", of(levels, "WARN"), null, null));
      }
    }
    call(context, "updateLoggers");
  }

  /** Asks the manager, since {@code Logger.getLogger} has other loggers for the boot class path. */
  private void jdk() {
    var manager = LogManager.getLogManager();
    if (manager.getClass().getName().contains("log4j")) {
      return;
    }
    // The agent's logger may have been collected since its last message, and Open Liberty gives a
    // new one the level of its own configuration instead of the root's.
    KEPT.add(Logger.getLogger("usage.telemetry"));
    for (var name : Arrays.asList("", "usage.telemetry")) {
      var logger = manager.getLogger(name);
      if (logger != null) {
        KEPT.add(logger);
        logger.setLevel(byThreshold ? Level.INFO : Level.WARNING);
        for (var handler : byThreshold ? logger.getHandlers() : new Handler[0]) {
          handler.setLevel(Level.WARNING);
        }
      }
    }
  }

  private static Class<?> sibling(Class<?> type, String name) throws ClassNotFoundException {
    return Class.forName(name, true, type.getClassLoader());
  }

  /** A field of an object, or a static one of a class. */
  private static Object of(Object owner, String name) throws ReflectiveOperationException {
    for (var type = classOf(owner); type != null; type = type.getSuperclass()) {
      for (var field : type.getDeclaredFields()) {
        if (field.getName().equals(name)) {
          field.setAccessible(true);
          return field.get(owner);
        }
      }
    }
    throw new NoSuchFieldException(name);
  }

  private static Object call(Object target, String name, @Nullable Object... arguments)
      throws ReflectiveOperationException {
    var result = callOrNull(target, name, arguments);
    return result == null ? target : result;
  }

  private static @Nullable Object callOrNull(
      Object target, String name, @Nullable Object... arguments)
      throws ReflectiveOperationException {
    for (var method : classOf(target).getMethods()) {
      if (method.getName().equals(name)
          && method.getParameterCount() == arguments.length
          && (arguments.length == 0 || method.getParameterTypes()[0].isInstance(arguments[0]))) {
        method.setAccessible(true);
        return method.invoke(target, arguments);
      }
    }
    throw new NoSuchMethodException(name);
  }

  private static Class<?> classOf(Object owner) {
    return owner instanceof Class<?> type ? type : owner.getClass();
  }
}
