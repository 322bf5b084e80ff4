package dev.usagetelemetry.notice;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.report.RunningVersion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What an endpoint answers for a product with the id {@code kafka}. */
public final class NoticeResponse {

  public static final String TEXT =
      """
      {"product": "kafka",
       "lines": [
        {"line": "4.1.2", "supportEnds": "2026-03-01"},
        {"line": "4.1", "latest": "4.1.9", "supportEnds": "2999-01-01"},
        {"line": "3", "latest": "3.9.2", "supportEnds": "2025-06-30"},
        {"line": "2", "supported": false}],
       "advisories": [
        {"id": "CVE-2025-1111", "severity": "medium", "ranges": [
          {"introduced": "0", "fixed": "3.9.1"}, {"introduced": "4.0.0-rc1", "fixed": "4.1.4"}]},
        {"id": "GHSA-83qj-6fr2-vhqg", "severity": "critical", "packages": ["pkg:maven/org.apache.kafka/kafka_2.13"], "ranges": [
          {"introduced": "3.2.0", "fixed": "4.1.1"}]},
        {"id": "ACME-SA-2026-7", "severity": "low", "ranges": [
          {"introduced": "1.0.0", "lastAffected": "1.4.0"}, {"introduced": "5.0", "limit": "6.0"}]}]}
      """;

  /** The same with two components. */
  static final String WITH_COMPONENTS =
      TEXT.substring(0, TEXT.lastIndexOf('}'))
          + """
          , "components": [
           {"product": "jetty", "endedBefore": "9.4",
            "lines": [{"line": "12.0", "latest": "12.0.16", "supported": true}, {"line": "9.4", "supportEnds": "2025-02-19"}],
            "advisories": [{"id": "CVE-2024-8184", "severity": "high", "ranges": [
              {"introduced": "9.3.12", "fixed": "9.4.56"}, {"introduced": "12.0.0", "fixed": "12.0.9"}]}],
            "unclear": [{"introduced": "6.1.0-rc1", "limit": "6.1.1"}]},
           {"product": "netty", "advisories": [{"id": "CVE-2019-20444", "severity": "critical", "ranges": [
              {"introduced": "4.0.0", "fixed": "4.1.44"}]}]}]}
          """;

  private NoticeResponse() {}

  /** A version of something whose profile names no packages. */
  static RunningVersion running(String name, String version) {
    return new RunningVersion(name.toLowerCase(Locale.ROOT), name, version, List.of());
  }

  static Optional<Notices> read(String text) {
    return NoticeReader.read(text.getBytes(UTF_8), "kafka");
  }
}
