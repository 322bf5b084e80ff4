package dev.usagetelemetry.collector;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Declares the warnings that a test provokes in the collector's log. They are kept out of the
 * build's output, and all other lines are printed as usual, so that a new warning stands out.
 *
 * <p>On a class, it declares the warnings of the class's {@code @BeforeAll} method.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(WarningCapture.class)
public @interface ExpectedWarnings {

  /** Texts that must each be part of a warning, or else the test fails. */
  String[] value() default {};

  /** Texts of warnings that only some runs provoke, as with a parameterized test. */
  String[] optional() default {};
}
