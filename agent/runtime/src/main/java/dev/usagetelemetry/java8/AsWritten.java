package dev.usagetelemetry.java8;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks code that the build leaves as written when it rewrites the agent for Java 8: its JDK calls
 * are neither replaced nor checked. The code itself must make sure that the running JVM has what it
 * calls.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface AsWritten {}
