package dev.usagetelemetry.collector;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintStream;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Implements {@link ExpectedWarnings} by replacing standard error while a test runs. SLF4J's simple
 * logger looks that stream up for each line, and prints the line with one call.
 */
final class WarningCapture implements InvocationInterceptor {

  @Override
  public void interceptBeforeAllMethod(
      Invocation<Void> setup, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    run(setup, call.getTargetClass());
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    run(test, call.getExecutable());
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    interceptTestMethod(test, call, context);
  }

  static void run(Invocation<Void> test, AnnotatedElement annotated) throws Throwable {
    var expected = annotated.getAnnotation(ExpectedWarnings.class);
    if (expected == null) {
      test.proceed();
      return;
    }
    var texts = Stream.concat(Stream.of(expected.value()), Stream.of(expected.optional())).toList();
    var captured = new CopyOnWriteArrayList<String>();
    var original = System.err;
    System.setErr(capturing(original, texts, captured));
    try {
      test.proceed();
    } finally {
      System.setErr(original);
    }
    for (var text : expected.value()) {
      assertThat(captured)
          .as("a warning with \"%s\"", text)
          .anyMatch(warning -> warning.contains(text));
    }
  }

  private static PrintStream capturing(
      PrintStream original, List<String> texts, List<String> captured) {
    return new PrintStream(original, true, UTF_8) {
      @Override
      public void println(String line) {
        if (line.contains(" WARN ") && texts.stream().anyMatch(line::contains)) {
          captured.add(line);
        } else {
          original.println(line);
        }
      }
    };
  }
}
