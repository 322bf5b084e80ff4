package dev.usagetelemetry.cli;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

public final class Documents {

  /**
   * Matches the characters that need escaping in Markdown. An underscore inside a word and an
   * ampersand that starts no entity are left alone, because they are harmless and common in URLs.
   */
  private static final Pattern MARKUP =
      Pattern.compile("[\\\\`*<>|~\\[\\]]|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])|&(?=#?[A-Za-z0-9]+;)");

  /**
   * Matches the start of a text that Markdown would read as a heading, a list item or an underline.
   */
  private static final Pattern BEGINNING = Pattern.compile("^([0-9]*)([#+=.)-])(?=[#=\\s-]|$)");

  /** Matches a web address without the punctuation after it, or a mail address, in escaped HTML. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(https?://(?:[^\\s&]|&amp;)*[^\\s&.,;:!?)'])|[\\w.+-]+@[\\w-]+(?:\\.[\\w-]+)+");

  private Documents() {}

  /**
   * Fills in the Mustache template with this file name from a record or a map. Values are escaped
   * as HTML for {@code .html}, as Markdown for {@code .md}, and otherwise as in a JSON string.
   */
  public static String write(String name, Object values) {
    var text = new StringWriter();
    write(name, values, text);
    return text.toString();
  }

  /** Fills in a template as {@link #write(String, Object)} does, without holding the result. */
  public static void write(String name, Object values, Writer out) {
    Mustache.Escaper escape =
        switch (name.substring(name.indexOf('.'))) {
          case ".html" -> Documents::html;
          case ".md" -> Documents::markdown;
          default -> Documents::json;
        };
    UnaryOperator<String> parts = name.endsWith(".html") ? Documents::partOfPage : Documents::read;
    compile(read(name), escape, parts).execute(values, out);
  }

  /**
   * Compiles a template's text. An unknown variable or section is an error, so that typos are
   * noticed.
   */
  static Template compile(String template, Mustache.Escaper escape, UnaryOperator<String> parts) {
    return Mustache.compiler()
        .withEscaper(escape)
        .withLoader(name -> new StringReader(parts.apply(name)))
        .strictSections(true)
        .emptyStringIsFalse(true)
        .compile(template);
  }

  /**
   * Reads a template that a page includes. The {@code .txt} templates are paragraphs of Markdown
   * that all documents share, so their code spans and links are translated.
   */
  private static String partOfPage(String name) {
    return name.endsWith(".txt")
        ? read(name)
            .replaceAll("\\{(\\{\\{[^}]+}})}", "$1")
            .replaceAll("<([^>]+)>", "<a href=\"$1\">$1</a>")
            .replaceAll("`([^`]+)`", "<code>$1</code>")
        : read(name);
  }

  public static String read(String name) {
    return Objects.requireNonNull(OwnJar.text("/documents/" + name), name);
  }

  static String markdown(String text) {
    var escaped = MARKUP.matcher(text).replaceAll("\\\\$0");
    return BEGINNING.matcher(escaped).replaceFirst("$1\\\\$2");
  }

  /** Escapes a text as HTML, and makes links of its web and mail addresses. */
  public static String htmlWithLinks(String text) {
    return ADDRESS
        .matcher(html(text))
        .replaceAll(found ->
            found.group(1) == null ? "<a href=\"mailto:$0\">$0</a>" : "<a href=\"$0\">$0</a>");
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
