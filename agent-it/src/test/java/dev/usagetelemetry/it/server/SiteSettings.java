package dev.usagetelemetry.it.server;

/** Settings for a site file of Hadoop, HBase or Hive, where a later one replaces an earlier one. */
final class SiteSettings {

  private final StringBuilder properties = new StringBuilder();

  /** Adds settings, one {@code key=value} in each line. */
  void add(String lines) {
    for (var line : lines.lines().toList()) {
      var setting = line.split("=", 2);
      properties.append(
          "<property><name>%s</name><value>%s</value></property>"
              .formatted(setting[0], setting[1]));
    }
  }

  String asXml() {
    return properties.toString();
  }
}
