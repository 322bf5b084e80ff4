package dev.usagetelemetry.cli;

import com.samskivert.mustache.Mustache;
import java.io.StringReader;
import java.util.Objects;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes documents from the Mustache templates in the folder {@code documents} of the resources.
 */
public final class Documents {

  /**
   * Characters that would become markup. An underscore within a word and an ampersand without a
   * character's name do not, and stay as they are, since they are common in addresses.
   */
  private static final Pattern MARKUP =
      Pattern.compile("[\\\\`*<>|~\\[\\]]|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])|&(?=#?[A-Za-z0-9]+;)");

  /** A heading, a list or a line of equals signs, if it begins a paragraph. */
  private static final Pattern BEGINNING = Pattern.compile("^([0-9]*)([#+=.)-])(?=[#=\\s-]|$)");

  private Documents() {}

  /**
   * Fills in a template.
   *
   * @param name of its file, whose ending says how texts are escaped, so that they stay texts
   * @param values a record or a map
   */
  public static String write(String name, Object values) {
    Mustache.Escaper escape =
        switch (name.substring(name.indexOf('.'))) {
          case ".html" -> Documents::html;
          case ".md" -> Documents::markdown;
          default -> Documents::json;
        };
    return fill(read(name), escape, values);
  }

  /** A name that the values lack is an error, also in a section: it is mistyped. */
  static String fill(String template, Mustache.Escaper escape, Object values) {
    return Mustache.compiler()
        .withEscaper(escape)
        .withLoader(name -> new StringReader(read(name)))
        .strictSections(true)
        .emptyStringIsFalse(true)
        .compile(template)
        .execute(values);
  }

  /** The text of a file in that folder. */
  public static String read(String name) {
    return Objects.requireNonNull(OwnJar.text("/documents/" + name), name);
  }

  static String markdown(String text) {
    var escaped = MARKUP.matcher(text).replaceAll("\\\\$0");
    return BEGINNING.matcher(escaped).replaceFirst("$1\\\\$2");
  }

  private static String html(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  private static String json(String text) {
    var quoted = JsonMapper.shared().writeValueAsString(text);
    return quoted.substring(1, quoted.length() - 1);
  }
}
