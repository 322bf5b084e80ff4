package dev.usagetelemetry.java8;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class whose public static methods replace those of a JDK type. One that replaces an
 * instance method takes the receiver first. One that takes an array of objects also replaces the
 * overloads that take single objects.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
@interface Backport {

  /** The JDK's type. */
  Class<?> of();

  /** If Java 8 lacks that type altogether: the type that takes its place. */
  Class<?> as() default void.class;
}
