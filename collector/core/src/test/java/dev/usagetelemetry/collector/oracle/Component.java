package dev.usagetelemetry.collector.oracle;

import dev.usagetelemetry.collector.advisory.Osv;
import java.util.List;

/** What a server may have inside, and the truth about it. */
enum Component {
  OLD_TOMCAT("tomcat", "8.5.1", true, "CVE-2026-3"),
  EXPOSED_TOMCAT("tomcat", "10.1.20", false, "CVE-2026-3"),
  PATCHED_TOMCAT("tomcat", "10.1.40", false, ""),
  /** It may be either of the two before it. */
  MASKED_TOMCAT("tomcat", "10.1", false, ""),
  /** It shares a vulnerability with old releases of the product, and needs no dates. */
  EXPOSED_NETTY("netty", "4.1.50", false, "CVE-2026-2"),
  /** No record is about it, and the list has dates only for another of its lines. */
  POOL("hikaricp", "5.0.1", false, "");

  /** The field that has a server's list of them. */
  static final String FIELD = "components";

  static final List<String> LINES =
      List.of(
          "tomcat 8.5 2016-03-17 2024-03-31",
          "tomcat 10.1 2022-09-23 2090-01-01",
          "hikaricp 6.0 2024-09-22 2090-01-01");

  /** For all products. The last record is a namesake's. */
  static final String EXPORT =
      Osv.about(
              "CVE-2026-3",
              "HIGH",
              "org.apache.tomcat.embed:tomcat-embed-core",
              "introduced=0 fixed=10.1.35")
          + Osv.about(
              "CVE-2026-2", "LOW", "io.netty:netty-handler", "introduced=4.0.0 fixed=4.1.60")
          + Osv.about("CVE-2026-4", "CRITICAL", "com.example:world-tomcat", "introduced=0");

  final String id;
  final String version;
  final boolean hasEnded;

  /** Empty if it is not known to have one. */
  final String advisory;

  Component(String id, String version, boolean hasEnded, String advisory) {
    this.id = id;
    this.version = version;
    this.hasEnded = hasEnded;
    this.advisory = advisory;
  }

  /** What the servers of a world choose from, in the order of their ids. */
  static List<List<Component>> combinations() {
    return List.of(
        List.of(),
        List.of(PATCHED_TOMCAT),
        List.of(POOL, PATCHED_TOMCAT),
        List.of(EXPOSED_TOMCAT),
        List.of(EXPOSED_NETTY, OLD_TOMCAT),
        List.of(EXPOSED_NETTY),
        List.of(MASKED_TOMCAT));
  }
}
