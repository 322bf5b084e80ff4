package dev.usagetelemetry.it.shop;

import java.util.Locale;

/** The places in which a framework finds a setting. */
enum Source {
  PROPERTIES,
  YAML,
  FILE_OF_A_PROFILE,
  PLACEHOLDER,
  /** In a file, while a source that the framework prefers says the opposite. */
  OVERRIDDEN,
  /** Both of these. */
  OVERRIDDEN_PLACEHOLDER,
  ARGUMENT,
  SPRING_JSON,
  MICRONAUT_JSON,
  PREFIX_OF_A_PROFILE,
  DOT_ENV,
  CONTEXT_PARAMETER,
  /** It cannot list its names. */
  JNDI;

  /** Writes a setting into this source. */
  void write(Setting setting, Setup to) {
    var name = setting.name();
    var value = setting.value();
    var json = "{\"%s\": \"%s\"}".formatted(name, value);
    switch (this) {
      case PROPERTIES -> to.line("application.properties", name + "=" + value);
      case YAML -> to.line("application.yml", yaml(name, value));
      case FILE_OF_A_PROFILE -> to.line("application-prod.properties", name + "=" + value);
      case PLACEHOLDER -> to.line("application.properties", name + "=" + to.placeholderFor(value));
      case OVERRIDDEN -> {
        PROPERTIES.write(setting, to);
        FILE_OF_A_PROFILE.write(setting.harmless(), to);
      }
      case OVERRIDDEN_PLACEHOLDER -> {
        PLACEHOLDER.write(setting, to);
        FILE_OF_A_PROFILE.write(setting.harmless(), to);
      }
      // Spring Boot 1.5 refuses "--name=".
      case ARGUMENT -> to.arguments.add("--" + name + (value.isEmpty() ? "" : "=" + value));
      case SPRING_JSON -> to.variables.put("SPRING_APPLICATION_JSON", json);
      case MICRONAUT_JSON -> to.variables.put("MICRONAUT_APPLICATION_JSON", json);
      case PREFIX_OF_A_PROFILE -> to.line("application.properties", "%prod." + name + "=" + value);
      case DOT_ENV ->
          to.line("../.env", name.toUpperCase(Locale.ROOT).replaceAll("\\W", "_") + "=" + value);
      case CONTEXT_PARAMETER ->
          to.descriptor.append(
              "<context-param><param-name>%s</param-name><param-value>%s</param-value></context-param>"
                  .formatted(name, value));
      case JNDI ->
          to.descriptor.append(
              """
              <env-entry>
                <env-entry-name>%s</env-entry-name>
                <env-entry-type>java.lang.String</env-entry-type>
                <env-entry-value>%s</env-entry-value>
              </env-entry>
              """
                  .formatted(name, value));
    }
  }

  private static String yaml(String name, String value) {
    var text = new StringBuilder();
    var indent = "";
    for (var key : name.split("\\.", -1)) {
      text.append("\n").append(indent).append(key).append(":");
      indent += "  ";
    }
    return text + " " + value;
  }
}
