package dev.usagetelemetry.logging;

import java.util.List;
import java.util.Set;

/**
 * Distinguishes the classes of logging frameworks that the agent understands from all other
 * classes.
 */
final class KnownCode {

  /**
   * The packages and classes of the known logging frameworks. A server may have relocated them
   * under a prefix.
   */
  private static final List<String> FRAMEWORKS =
      List.of(
          "ch.qos.logback.",
          "org.apache.juli.",
          "org.apache.log4j.",
          "org.apache.logging.",
          "org.apache.tomcat.util.log.",
          "org.eclipse.jetty.logging.",
          "org.fusesource.jansi.",
          "org.glassfish.main.jul.GlassFishLogger",
          "org.glassfish.main.jul.handler.SimpleLogHandler",
          "org.glassfish.main.jul.rotation.",
          "com.ibm.ws.logging.internal.WsLogger",
          "org.jboss.logging.",
          "org.jboss.logmanager.",
          "org.jboss.slf4j.",
          "org.slf4j.",
          "io.quarkus.bootstrap.logging.");

  /**
   * The names of the methods of loggers, handlers, appenders and streams through which a text
   * passes.
   */
  private static final Set<String> WRITING =
      Set.of(
          "append",
          "checkEntryConditions",
          "directEncodeEvent",
          "doAppend",
          "doPublish",
          "emit",
          "getFilterChainDecision",
          "info",
          "isDiscardable",
          "isFiltered",
          "isLoggable",
          "log",
          "logMessage",
          "preWrite",
          "preprocess",
          "print",
          "println",
          "publish",
          "subAppend",
          "write",
          "writeOut",
          "writeToDestination");

  /** The loggers of SLF4J and JBoss Logging that only pass texts to their field {@code logger}. */
  static final List<String> ADAPTERS =
      List.of(
          ".JDK14LoggerAdapter",
          "org.jboss.logging.JDKLogger",
          "org.jboss.logging.Slf4jLocationAwareLogger",
          "org.jboss.slf4j.JBossLoggerAdapter");

  private KnownCode() {}

  /**
   * Returns whether the name of an object's class, or of a superclass, ends with this name. A
   * server may have added a prefix: RocketMQ has {@code
   * org.apache.rocketmq.logging.ch.qos.logback...}.
   */
  static boolean isA(Object object, String type) {
    for (Class<?> at = object.getClass(); at != null; at = at.getSuperclass()) {
      if (at.getName().endsWith(type)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the name of an object's own class ends with one of these names. Subclasses do
   * not count, since they may do anything.
   */
  static boolean isOneOf(Object object, List<String> classes) {
    for (var name : classes) {
      if (object.getClass().getName().endsWith(name)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether only the JDK's or a known logging framework's code handles the texts that an
   * object gets. False if any other class in its hierarchy declares a writing method, which may
   * drop anything.
   */
  static boolean writesAsItsFramework(Object object) {
    for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
      if (!isOfAFramework(type)) {
        for (var method : type.getDeclaredMethods()) {
          if (WRITING.contains(method.getName())) {
            return false;
          }
        }
      }
    }
    return true;
  }

  static boolean isOfAFramework(Class<?> type) {
    return type.getName().startsWith("java.") || isOfAFramework(type.getName());
  }

  static boolean isOfAFramework(String name) {
    for (var framework : FRAMEWORKS) {
      if (name.contains(framework)) {
        return true;
      }
    }
    return false;
  }
}
