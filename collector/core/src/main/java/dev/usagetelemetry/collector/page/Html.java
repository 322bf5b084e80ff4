package dev.usagetelemetry.collector.page;

import com.samskivert.mustache.DefaultCollector;
import com.samskivert.mustache.Escapers;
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
 * Fills in the Mustache templates in the folder {@code page} of the resources. They escape every
 * text.
 */
final class Html {

  private static final List<String> STYLES =
      List.of("page.css", "product.css", "fleet.css", "print.css");

  /** Every attribute in the templates has double quotes. */
  private static final Mustache.Escaper ESCAPER =
      Escapers.simple(
          new String[][] {{"&", "&amp;"}, {"<", "&lt;"}, {">", "&gt;"}, {"\"", "&quot;"}});

  /**
   * Lets a section skip an empty text. JMustache's own option {@code emptyStringIsFalse} calls
   * {@code toString()} on the value of every section, which prints all figures behind a view.
   */
  private static final class EmptyTextIsFalse extends DefaultCollector {

    @Override
    public @Nullable Iterator<?> toIterator(Object value) {
      return "".equals(value) ? Collections.emptyIterator() : super.toIterator(value);
    }
  }

  private Html() {}

  /** A whole page. A name that the view lacks is an error, also in a section: it is mistyped. */
  static String page(String template, Object view) {
    var style = STYLES.stream().map(Html::resource).collect(Collectors.joining());
    var html = new StringWriter();
    Mustache.compiler()
        .withEscaper(ESCAPER)
        .withLoader(name -> new StringReader(resource(name)))
        .strictSections(true)
        .withCollector(new EmptyTextIsFalse())
        .compile(resource(template))
        .execute(view, Map.of("style", style), html);
    return html.toString();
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
