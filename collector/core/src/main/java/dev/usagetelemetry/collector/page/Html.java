package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures.Chart;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Pieces of HTML. */
final class Html {

  private Html() {}

  static String escape(@Nullable Object raw) {
    return String.valueOf(raw)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  /** A whole page, which may not load anything or contact any host. */
  static String page(String title, String body) {
    return """
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:">
        <link rel="icon" href="data:,">
        <title>%s</title>
        <style>
        %s</style>
        </head>
        <body>
        %s</body>
        </html>
        """
        .formatted(
            escape(title),
            resource("/page/page.css")
                + resource("/page/inventory.css")
                + resource("/page/features.css")
                + resource("/page/exposure.css"),
            body);
  }

  static String table(Chart chart) {
    var html = new StringBuilder("<table><thead><tr>");
    chart.header().forEach(name -> html.append("<th>").append(escape(name)).append("</th>"));
    html.append("</tr></thead><tbody>\n");
    for (var row : chart.table()) {
      html.append("<tr>");
      row.values().forEach(cell -> html.append("<td>").append(cell(cell)).append("</td>"));
      html.append("</tr>\n");
    }
    return html.append("</tbody></table>").toString();
  }

  private static String cell(@Nullable Object value) {
    if (value == null) {
      return "";
    }
    return value instanceof Long number ? "%,d".formatted(number) : escape(value);
  }

  /** Joins lines. */
  static String lines(List<String> lines) {
    return String.join("\n", lines) + "\n";
  }

  static String resource(String name) {
    try (InputStream in = Objects.requireNonNull(Html.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException damagedJar) {
      throw new UncheckedIOException(damagedJar);
    }
  }
}
