package dev.usagetelemetry.collector.page;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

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

  private Html() {}

  /** A whole page. A name that the view lacks is an error, also in a section: it is mistyped. */
  static String page(String template, Object view) {
    var style = STYLES.stream().map(Html::resource).collect(Collectors.joining());
    var html = new StringWriter();
    Mustache.compiler()
        .withEscaper(ESCAPER)
        .withLoader(name -> new StringReader(resource(name)))
        .strictSections(true)
        .emptyStringIsFalse(true)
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
