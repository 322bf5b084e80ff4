package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.LogDeclaration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the {@code log} part of a profile: a logging framework's name, {@code slf4j below PACKAGE}
 * for a relocated SLF4J, or {@code logger EXPRESSION} for the server's own logger.
 */
final class LogReader {

  static final List<String> FRAMEWORKS = List.of("log4j2", "slf4j", "jboss", "jul");

  private static final String MOVED = "slf4j below ";
  private static final String LOGGER = "logger ";
  private static final Pattern PACKAGE = Pattern.compile("[A-Za-z_][\\w.]*\\w");

  private LogReader() {}

  static List<LogDeclaration> read(List<Jsonc.Str> declared, FieldReader fields)
      throws ProfileException {
    var ways = new ArrayList<LogDeclaration>();
    for (var way : declared) {
      ways.add(read(way, fields));
    }
    return ways;
  }

  private static LogDeclaration read(Jsonc.Str way, FieldReader fields) throws ProfileException {
    if (way.text().startsWith(LOGGER)) {
      return new LogDeclaration.Logger(
          fields.parse(way.text().substring(LOGGER.length()), way.line()));
    }
    if (way.text().startsWith(MOVED)) {
      var below = way.text().substring(MOVED.length());
      if (!PACKAGE.matcher(below).matches()) {
        throw way.error("\"slf4j below\" must be followed by a package");
      }
      return new LogDeclaration.Framework("SLF4J", below);
    }
    return new LogDeclaration.Framework(Keys.constant(way, FRAMEWORKS), "");
  }
}
