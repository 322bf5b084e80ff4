package dev.usagetelemetry.collector.page;

import com.samskivert.mustache.DefaultCollector;
import com.samskivert.mustache.Mustache;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders the Mustache templates in the resource folder {@code page}. Inserted text is escaped for
 * HTML, unless the template uses triple braces.
 */
final class Html {

  private static final List<String> STYLES =
      List.of("page.css", "product.css", "fleet.css", "print.css");

  /**
   * Makes a Mustache section treat an empty string as false. JMustache's option {@code
   * emptyStringIsFalse} is too slow, because it calls {@code toString()} on every section's value.
   */
  private static final class EmptyTextIsFalse extends DefaultCollector {

    @Override
    public @Nullable Iterator<?> toIterator(Object value) {
      return "".equals(value) ? Collections.emptyIterator() : super.toIterator(value);
    }
  }

  private Html() {}

  /**
   * Renders a page from a template. Any name that the view model lacks throws an exception, because
   * it must be a typing error.
   */
  static String page(String template, Object view) {
    var style = STYLES.stream().map(Html::resource).collect(Collectors.joining());
    var html = new StringWriter();
    Mustache.compiler()
        .withLoader(name -> new StringReader(template(name)))
        .strictSections(true)
        .withCollector(new EmptyTextIsFalse())
        .compile(template(template))
        .execute(view, Map.of("style", style), html);
    return html.toString();
  }

  /**
   * Reads a template. A backslash at the end of a line removes the line break and the following
   * indentation, which keeps the template's layout out of the page.
   */
  private static String template(String name) {
    return resource(name).replaceAll("\\\\\\R *", "");
  }

  static String inScript(String json) {
    return json.strip().replace("<", "\\u003c");
  }

  static String resource(String name) {
    try (InputStream in =
        Objects.requireNonNull(Html.class.getResourceAsStream("/page/" + name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException damagedJar) {
      throw new UncheckedIOException(damagedJar);
    }
  }
}
