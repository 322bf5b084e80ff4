package dev.usagetelemetry.collector.query;

import java.util.List;

/** A table that queries can read, as {@code query --tables} describes it. */
record Table(String name, String about, List<Column> columns) {

  /**
   * A column.
   *
   * @param type of DuckDB
   */
  record Column(String name, String type, String about) {}

  private static final Column PRODUCT = new Column("product", "VARCHAR", "its id, such as kafka");
  private static final Column SUPPORT =
      new Column("support", "VARCHAR", "'supported', 'ended' or 'unknown', by --versions");
  private static final Column SUPPORT_ENDS =
      new Column("support_ends", "DATE", "the first day without support");

  /** The same as on the page, with the same groups hidden. */
  static final List<Table> OF_FIGURES =
      List.of(
          new Table(
              "products",
              "Each product",
              List.of(
                  PRODUCT,
                  new Column("name", "VARCHAR", "as people know it"),
                  new Column("day", "DATE", "of the groups"),
                  new Column("nodes", "BIGINT", "that reported on that day"))),
          new Table(
              "headlines",
              "The numbers at the top of the page",
              List.of(
                  PRODUCT,
                  new Column("headline", "VARCHAR", "its id, such as installations"),
                  new Column("number", "DOUBLE", ""),
                  new Column("words", "VARCHAR", "what it is the number of"),
                  new Column("at_most", "DOUBLE", "if the number is the lower end of a range"))),
          new Table(
              "groups",
              "The nodes of the last day, divided by each field",
              List.of(
                  PRODUCT,
                  new Column("field", "VARCHAR", "such as environment.javaVersion"),
                  new Column("value", "VARCHAR", "a word, a range, 'other' or 'absent'"),
                  new Column("nodes", "BIGINT", "with this value"),
                  new Column(
                      "installations", "BIGINT", "the same for clusters and single servers"))),
          new Table(
              "uses",
              "How much each counted feature is used",
              List.of(
                  PRODUCT,
                  new Column("field", "VARCHAR", "the count of its uses"),
                  new Column(
                      "among",
                      "VARCHAR",
                      "'installations', or 'nodes' if messages do not tell which belong together"),
                  new Column("users", "BIGINT", "those that use it at all"),
                  new Column("percent", "DOUBLE", "the same as a share"),
                  new Column("per_day", "BIGINT", "uses on the last day, over the whole fleet"),
                  new Column(
                      "per_day_at_most",
                      "BIGINT",
                      "if coarse messages have rounded their counts"))),
          new Table(
              "totals",
              "The sum of each count on the last day",
              List.of(
                  PRODUCT,
                  new Column("field", "VARCHAR", "such as topics.count"),
                  new Column("version", "VARCHAR", "in a tally by version"),
                  new Column("over_nodes", "BIGINT", "the plain sum"),
                  new Column("at_most", "BIGINT", "if coarse messages have rounded their counts"),
                  new Column(
                      "over_installations",
                      "BIGINT",
                      "counting each cluster once, if that differs"))),
          new Table(
              "crosses",
              "The fields that --cross names, by version, size, environment and Java",
              List.of(
                  PRODUCT,
                  new Column("field", "VARCHAR", "such as configuration.insecure"),
                  new Column("value", "VARCHAR", "of the field"),
                  new Column("by_field", "VARCHAR", "such as version"),
                  new Column("by_value", "VARCHAR", "of that field"),
                  new Column("nodes", "BIGINT", "with both values, rounded down as on the page"))),
          new Table(
              "changes",
              "What has changed since a month before",
              List.of(PRODUCT, new Column("words", "VARCHAR", "a sentence with its figures"))),
          new Table(
              "trends",
              "The charts over time",
              List.of(
                  PRODUCT,
                  new Column("chart", "VARCHAR", "nodes, versions, installations.weeks and others"),
                  new Column("since", "DATE", "the day, or the first one of the week or month"),
                  new Column("series", "VARCHAR", "the line, such as a version"),
                  new Column("number", "DOUBLE", ""))),
          new Table(
              "deprecations",
              "Who uses each deprecated feature, in each of the last 8 weeks; counts are rounded",
              List.of(
                  PRODUCT,
                  new Column("feature", "VARCHAR", "such as configuration.zooKeeper"),
                  new Column("removal", "VARCHAR", "the version that removes it"),
                  new Column("among", "VARCHAR", "'installations' or 'nodes'"),
                  new Column("since", "DATE", "the first day of the week"),
                  new Column("until", "DATE", "its last day"),
                  new Column("users", "BIGINT", "NULL if they are too few"),
                  new Column("fewer_than", "BIGINT", "in place of users"),
                  new Column("reporting", "BIGINT", "those whose messages have the field"),
                  new Column("percent", "DOUBLE", "the users as a share of these"),
                  new Column("not_reporting", "BIGINT", "the others; NULL if they are too few"))),
          new Table(
              "exposure",
              "Who runs a version with a known vulnerability, by --advisories",
              List.of(
                  PRODUCT,
                  new Column("state", "VARCHAR", "'affected', 'unaffected' or 'unknown'"),
                  new Column(
                      "severity", "VARCHAR", "of the worst advisory; NULL: all in the state"),
                  new Column("among", "VARCHAR", "'installations' or 'nodes'"),
                  new Column("count", "BIGINT", "rounded; NULL if they are too few"),
                  new Column("percent", "DOUBLE", "the same as a share"))),
          new Table(
              "advisories",
              "The 200 most severe of the advisories that affect enough to be shown",
              List.of(
                  PRODUCT,
                  new Column("id", "VARCHAR", "such as CVE-2025-24813"),
                  new Column("severity", "VARCHAR", "'critical' to 'low', or 'unknown'"),
                  new Column("among", "VARCHAR", "'installations' or 'nodes'"),
                  new Column("count", "BIGINT", "that run an affected version, rounded"),
                  new Column("percent", "DOUBLE", "the same as a share"),
                  new Column("fixed", "VARCHAR", "the versions that fix it"),
                  new Column("summary", "VARCHAR", "from its record"))),
          new Table(
              "fleet_answers",
              "The numbers at the top of \"All products\"",
              List.of(
                  new Column(
                      "question", "VARCHAR", "such as insecure, unsupported or unrecognized"),
                  new Column("nodes", "BIGINT", "for which it is so; NULL if no node tells"),
                  new Column("others", "BIGINT", "for which it is not so"),
                  new Column("unknown", "BIGINT", "nodes that are in neither"))),
          new Table(
              "fleet_versions",
              "The versions of all products and of their components",
              List.of(
                  PRODUCT,
                  new Column("version", "VARCHAR", "or 'unknown'"),
                  new Column("inside", "VARCHAR", "the product around a component, or NULL"),
                  new Column("java", "VARCHAR", "its feature release; needs --min-group 1"),
                  new Column("nodes", "BIGINT", "with these values"),
                  new Column("insecure", "BIGINT", "NULL if no node tells; needs --min-group 1"),
                  new Column("security_unknown", "BIGINT", "nodes that do not tell"),
                  SUPPORT,
                  SUPPORT_ENDS)),
          new Table(
              "fleet_java",
              "The nodes of all products by their Java",
              List.of(
                  new Column("java", "VARCHAR", "its feature release, or 'unknown'"),
                  new Column("nodes", "BIGINT", "that run on it"),
                  SUPPORT,
                  SUPPORT_ENDS)));

  /** All nodes of all products, with the fields that every product has. */
  static final Table NODES =
      new Table(
          "nodes",
          "A row for each node and day; also a table for each product, with all its fields",
          List.of(
              PRODUCT,
              new Column("day", "DATE", ""),
              new Column("node", "UUID", "a pseudonym for at most 90 days"),
              new Column("version", "VARCHAR", "of the product"),
              new Column("uptime_days", "DOUBLE", "since its start"),
              new Column("cluster_size", "BIGINT", "nodes in its installation, if known"),
              new Column("installations", "DOUBLE", "its share: sum it to count installations"),
              new Column("java", "BIGINT", "its feature release"),
              new Column("operating_system", "VARCHAR", ""),
              new Column("processor", "VARCHAR", ""),
              new Column("cores", "BIGINT", ""),
              new Column("memory", "BIGINT", "in bytes"),
              new Column("container", "BOOLEAN", ""),
              new Column("kubernetes", "BOOLEAN", ""),
              new Column(
                  "installations_at_most",
                  "DOUBLE",
                  "the same, or more if the message cannot tell"),
              new Column("has_id", "BOOLEAN", "whether node is an id from its message"),
              new Column("test", "BOOLEAN", "seen on one day only, and never up for a day")));

  /** The statement that creates it. */
  String create() {
    var types = columns.stream().map(column -> column.name() + " " + column.type()).toList();
    return "CREATE TABLE %s (%s)".formatted(name, String.join(", ", types));
  }
}
