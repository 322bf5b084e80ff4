package dev.usagetelemetry.notice;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

/** What an endpoint answers for a product with the id {@code kafka}. */
public final class Answer {

  public static final String TEXT =
      """
      {"product": "kafka",
       "lines": [
        {"line": "4.1.2", "supportEnds": "2026-03-01"},
        {"line": "4.1", "latest": "4.1.9", "supportEnds": "2030-01-01"},
        {"line": "3", "latest": "3.9.2", "supportEnds": "2025-06-30"},
        {"line": "2", "supported": false}],
       "advisories": [
        {"id": "CVE-2025-1111", "severity": "medium", "ranges": [
          {"introduced": "0", "fixed": "3.9.1"}, {"introduced": "4.0.0-rc1", "fixed": "4.1.4"}]},
        {"id": "GHSA-83qj-6fr2-vhqg", "severity": "critical", "ranges": [
          {"introduced": "3.2.0", "fixed": "4.1.1"}]},
        {"id": "ACME-SA-2026-7", "severity": "low", "ranges": [
          {"introduced": "1.0.0", "lastAffected": "1.4.0"}, {"introduced": "5.0", "limit": "6.0"}]}]}
      """;

  private Answer() {}

  static Optional<Notices> read(String text) {
    return NoticeReader.read(text.getBytes(UTF_8), "kafka");
  }
}
