package dev.usagetelemetry.profile;

import java.util.List;

/**
 * Recognizes code that many products share: the JDK, and well-known frameworks and libraries. That
 * such code runs says nothing about which product a JVM is.
 */
public final class SharedCode {

  private static final List<String> PACKAGES =
      List.of(
          "akka.",
          "ch.qos.logback.",
          "com.fasterxml.jackson.",
          "com.google.common.",
          "com.google.inject.",
          "com.hazelcast.",
          "com.typesafe.config.",
          "com.zaxxer.hikari.",
          "io.agroal.",
          "io.dropwizard.",
          "io.grpc.",
          "io.helidon.",
          "io.javalin.",
          "io.ktor.",
          "io.micrometer.",
          "io.micronaut.",
          "io.netty.",
          "io.quarkus.",
          "io.smallrye.",
          "io.undertow.",
          "io.vertx.",
          "jakarta.",
          "javax.",
          "kotlin.",
          "org.apache.catalina.",
          "org.apache.commons.",
          "org.apache.coyote.",
          "org.apache.logging.",
          "org.apache.pekko.",
          "org.apache.tomcat.",
          "org.eclipse.jetty.",
          "org.hibernate.",
          "org.infinispan.",
          "org.jgroups.",
          "org.slf4j.",
          "org.springframework.",
          "picocli.",
          "reactor.",
          "scala.",
          "tools.jackson.");

  /** Spring Cloud is no mere framework: it also has whole servers, such as the Config Server. */
  private static final String SPRING_CLOUD = "org.springframework.cloud.";

  private SharedCode() {}

  public static boolean includes(String className) {
    for (var name : PACKAGES) {
      if (className.startsWith(name)) {
        return !className.startsWith(SPRING_CLOUD);
      }
    }
    return JdkReaders.isJdk(className);
  }
}
