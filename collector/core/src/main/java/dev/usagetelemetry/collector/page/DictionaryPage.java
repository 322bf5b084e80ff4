package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.Unit;
import java.util.List;
import java.util.Locale;

/** Writes the dictionary of a product as a page: every field that is stored, and its meaning. */
public final class DictionaryPage {

  private DictionaryPage() {}

  /** The page. */
  public static String html(Product product) {
    var title = "What " + product.name() + " collects";
    var body = new StringBuilder();
    body.append("<h1>%s</h1>\n".formatted(Html.escape(title)));
    body.append(
        "<p>A server logs each message before it sends it. From each message, the collector keeps"
            + " only these fields and the day on which it arrived. They contain no names and no"
            + " addresses. <a href=\"../\">Figures</a></p>\n");
    body.append("<div class=\"scroll\" style=\"max-height:none\"><table class=\"about\">\n");
    body.append("<tr><th>Field</th><th>Value</th><th>Meaning</th></tr>\n");
    var tallies = SchemaField.tallies(product.fields());
    for (var field : product.fields()) {
      var tokens = tallies.getOrDefault(field.path().get(0), List.of());
      if (!field.isToken()) {
        body.append(row(field.column(), kind(field), field));
      } else if (field.equals(tokens.get(0))) {
        var names = tokens.stream().map(token -> token.path().get(1)).toList();
        var value = kind(field) + ", for each of " + String.join(", ", names);
        body.append(row(field.path().get(0), value, field));
      }
    }
    body.append("</table></div>\n");
    return Html.page(title, body.toString());
  }

  private static String row(String key, String value, SchemaField field) {
    return "<tr><td><code>%s</code></td><td>%s</td><td>%s</td></tr>\n"
        .formatted(Html.escape(key), Html.escape(value), Html.escape(field.about()));
  }

  private static String kind(SchemaField field) {
    return switch (field.kind()) {
      case SIZE -> number(field);
      case VERSION_TALLY -> number(field) + ", for each version";
      case FLAG -> "true or false";
      case WORD -> "word or version";
      case ID -> "pseudonym";
      case TIME_SPAN -> "time span";
      case MAP -> "a word for each name";
    };
  }

  private static String number(SchemaField field) {
    var what =
        switch (field.meaning()) {
          case VALUE, COUNT -> "whole number";
          case USES -> "count since the previous message";
          case PEAK -> "highest count since the previous message";
        };
    return field.unit() == Unit.NONE
        ? what
        : what + ", in " + field.unit().name().toLowerCase(Locale.ROOT);
  }
}
