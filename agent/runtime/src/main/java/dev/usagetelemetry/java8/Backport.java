package dev.usagetelemetry.java8;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class whose public static methods replace those of a JDK type when the build rewrites the
 * agent for Java 8. A method that replaces an instance method takes the receiver first. A method
 * that takes an array of objects also replaces the overloads that take single objects.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
@interface Backport {

  Class<?> of();

  /** The type that replaces the JDK type, if Java 8 lacks that type altogether. */
  Class<?> as() default void.class;
}
