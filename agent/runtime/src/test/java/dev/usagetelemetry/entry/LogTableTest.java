package dev.usagetelemetry.entry;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.transmit.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates the tables of docs/log.md from the lines of the agent; {@code -Dit.write-pages=true}
 * rewrites them. The explanations are here, so that no server loads them.
 */
class LogTableTest {

  private static final Path PAGE = Path.of("../../docs/log.md");

  private enum Place {
    LOG,
    ABOVE_MESSAGE,
    STANDARD_ERROR
  }

  private record Meaning(Place place, String text) {}

  private record Row(String template, Meaning meaning) {
    String markdown() {
      var more = meaning.place() == Place.ABOVE_MESSAGE ? " and a message" : "";
      return "| `%s`%s | %s |\n".formatted(template.replaceAll("[{}]", ""), more, meaning.text());
    }
  }

  @Test
  void the_manual_has_every_line_of_the_agent_word_for_word() throws IOException {
    var page = Files.readString(PAGE);
    var generated =
        withPart(page, "log", table(false, "| the disclosure | the server has started |\n"));
    generated = withPart(generated, "reasons", reasons());
    generated = withPart(generated, "standard error", table(true, ""));
    if (Boolean.getBoolean("it.write-pages")) {
      Files.writeString(PAGE, generated);
    }

    assertThat(Files.readString(PAGE))
        .as("docs/log.md; -Dit.write-pages=true rewrites it, but released lines must not change")
        .isEqualTo(generated);
  }

  @Test
  void a_value_is_never_taken_for_a_placeholder() {
    assertThat(LogLine.PROFILE_REPEATED.with("{ID}.json", "$1"))
        .hasToString(
            "Usage telemetry: profile {ID}.json replaces another one of yours with the same id: $1");
  }

  private static String withPart(String page, String name, String part) {
    var begin = "<!-- LogTableTest: " + name + " -->\n";
    assertThat(page).contains(begin);
    var from = page.indexOf(begin) + begin.length();
    return page.substring(0, from) + part + page.substring(page.indexOf("\n<!-- end -->", from));
  }

  private static String table(boolean ofStandardError, String firstRow) {
    return Stream.concat(
            Stream.of(LogLine.values()).map(line -> new Row(line.with().toString(), meaning(line))),
            Stream.of(SteppingAside.values()).map(line -> new Row(line.template(), meaning(line))))
        .filter(row -> (row.meaning().place() == Place.STANDARD_ERROR) == ofStandardError)
        .distinct()
        .map(Row::markdown)
        .collect(joining("", "\n| line | meaning |\n|---|---|\n" + firstRow, ""));
  }

  private static String reasons() {
    return Stream.of(Failure.Kind.values())
            .map(kind -> "`" + new Failure(kind, 999, "KIND") + "`" + remark(kind))
            .collect(joining(", ", "\nREASON is one of: ", ".\n"))
            .replace("999", "N")
        + Stream.of(Failure.Lack.values())
            .filter(lack -> lack != Failure.Lack.NOTHING)
            .map(lack -> "`" + lack.words() + "`")
            .collect(
                joining(" or ", "\nIf [TLS lacks something](network.md#tls), ", " follows.\n"));
  }

  private static String remark(Failure.Kind kind) {
    return switch (kind) {
      case RECORD_REJECTED -> " (in the format of OpenTelemetry)";
      case NO_TRUSTED_CERTIFICATES -> " (its trust store is empty, or its password is not set)";
      default -> "";
    };
  }

  private static Meaning meaning(LogLine line) {
    return switch (line) {
      case SHORT_DISCLOSURE ->
          inLog(
              "the disclosure, if a variable has answered a product that [asks "
                  + "first](consent.md)");
      case SENDING -> aboveMessage("the agent now sends this message, exactly as shown");
      case SENDING_LABELED ->
          aboveMessage(
              "the same, if your policy asks for a [service label](policy.md#label-your-services)");
      case SENDING_WITH_HEADERS -> aboveMessage("the same, if the endpoint needs header fields");
      case OPTED_OUT ->
          aboveMessage(
              "this is what the agent would have sent. If SOURCE is `the mark of preview or "
                  + "verify in coredump_filter`, [one of these commands](commands.md#start-scripts)"
                  + " has started the server");
      case MAY_HAVE_OPTED_OUT ->
          aboveMessage(
              "a source that cannot be read may have said no. CAUSE is `the environment of "
                  + "this process cannot be read`, or `the agent cannot read SETTING (WHY)` for a "
                  + "product's own switch or an application's configuration. The agent asks "
                  + "those again for the next message. If CAUSE begins with `the setting`, the "
                  + "agent [cannot obey that setting](settings.md#properties-that-the-server-sets), "
                  + "and sends nothing until the restart");
      case NOT_DISCLOSED ->
          aboveMessage("you could not read the disclosure in the log or on standard error");
      case NO_ENDPOINT -> aboveMessage("this is what the agent would have sent");
      case FORBIDDEN -> aboveMessage("the [policy](policy.md) forbids sending");
      case NOT_OPTED_IN -> aboveMessage("the product asks first");
      case DECLINED -> aboveMessage("the product asks first, and you have said no");
      case UNCLEAR_OPT_IN ->
          aboveMessage(
              "the product asks first, and your answer is neither yes nor the name of the "
                  + "current set of fields");
      case FIELDS_WITHHELD ->
          aboveMessage("a policy or your yes does not cover these fields; the agent sent the rest");
      case EARLIER_OPT_IN ->
          inLog("you have opted in to a named set of fields, and the agent sends only what it had");
      case ENDED_MEANWHILE ->
          aboveMessage("the collection ended while the agent created this message");
      case COLLECTION_ENDED -> inLog("the agent logs this once");
      case NOT_RECORDED ->
          inLog(
              "the agent could not write to the ledger. The lines above say whether it sent "
                  + "the message. It logs `the file is not a ledger` once, and does not touch the "
                  + "file");
      case DEPRECATED_IN_USE ->
          inLog(
              "its makers plan to remove it. Logged once for each feature, also after an opt-out");
      case FIELDS_LEFT_OUT ->
          inLog(
              "the message above lacks these fields or sections. Each comes with the step of "
                  + "the profile and the problem: the class of an exception, a wrong type, or a "
                  + "timeout. `capture NAME (this version does not have it)`: the server does not "
                  + "have the method that the profile hooks");
      case FIELDS_LOST ->
          inLog(
              "the garbage collector has taken [a captured object](profile-reference.md#capture), or "
                  + "a capture has more than 100,000 objects. Each field is named once");
      case MORE_NOTICES ->
          inLog(
              "the log has at most four notices about components and libraries, the most severe first");
      case CHECKED ->
          inLog(
              "names each version that no known advisory affects, and each whose support goes on. "
                  + "It says nothing about software that it does not name");
      case NOT_CHECKED ->
          inLog(
              "names each version whose advisories or support are unknown: the version cannot be read or is no release, "
                  + "the endpoint has too little about it, or its answer came [too late](notices.md). "
                  + "This is no all-clear");
      case KEY_NOT_USED ->
          inLog(
              "the id of the cluster is too easy to guess for a [key of pseudonyms](privacy.md#pseudonyms). PROBLEM says why, and that ids change at each start. Logged once, with the first message");
      case ADVISORIES ->
          inLog(
              "a [notice](notices.md) about the server, a component or a library, with the package and the version to update to");
      case SUPPORT_ENDS -> inLog("a notice, from 90 days before");
      case SUPPORT_ENDED, NEWER_RELEASE -> inLog("a notice");
      case NO_FURTHER_ATTEMPT ->
          inLog("you have opted out, or restricted the messages, between two attempts to send one");
      case SENDING_FAILED ->
          inLog(
              "all attempts of this cycle failed, or one got a status that a retry would not "
                  + "change (a redirect, or 400 to 499 except 408, 409, 425 and 429). After the"
                  + " status, it says if the collector does not know this product, or if the URL is"
                  + " for another one. The next cycle "
                  + "sends a new message");
      case UNCLEAR_OPT_OUT -> inLog("correct the value of that variable or setting");
      case HELD_BACK ->
          inLog(
              "follows the disclosure if a product's own switch or an application's configuration gives no answer. Messages are sent once it answers, unless it says no");
      case LOGGER_OFF ->
          onStandardError(
              "NAME is `usage.telemetry`. The agent sends nothing that nobody could read, so a level above INFO only moves its texts. Printed once");
      case REPORT_FAILED -> inLog("an unexpected error; the agent tries again in the next cycle");
      case DISCLOSURE_FAILED -> inLog("the same");
      case BAD_SETTING ->
          onStandardError(
              "a setting is invalid. For `policy`: there may be a policy, but the agent "
                  + "cannot read or understand it");
      case BAD_FILE -> onStandardError("the agent cannot use that file");
      case BAD_PROFILE ->
          onStandardError(
              "a profile is invalid, or is not a regular file. PROBLEM begins with the file "
                  + "and the line");
      case UNREADABLE_JAR -> onStandardError("the agent cannot read its own jar");
      case START_FAILED -> onStandardError("a bug in the agent; please report it");
      case NO_DISPATCHER -> onStandardError("this JVM does not allow the agent");
      case SETTING_REPEATED -> onStandardError("the last value counts; remove the other one");
      case SETTING_TOO_LATE ->
          inLog(
              "the server has set this system property itself, and [only a restriction counts then](settings.md#properties-that-the-server-sets). Logged once");
      case SETTING_OF_A_COPY ->
          inLog(
              "of [two copies](compatibility.md), the one that does not report can only restrict. Logged once");
      case PROFILE_REPEATED -> onStandardError("the last profile counts; remove the other one");
      case USELESS_POLICY_ITEM ->
          onStandardError("this item of your organization's policy matches nothing");
      case NO_SERVICE_LABEL ->
          onStandardError(
              "messages are sent without the [label](policy.md#label-your-services) that your policy asks for");
      case UNTRUSTED_POLICY ->
          onStandardError("let only administrators write the [policy](policy.md) and its folders");
      case ENDPOINT_NOT_IN_POLICY ->
          onStandardError(
              "nothing is sent to this endpoint of the product; add it if it should be "
                  + "allowed");
      case UNKNOWN_SECTION -> onStandardError("correct the name");
      case START_NOT_SEEN ->
          onStandardError(
              "a vendor's jar was made for this product, but does not know how this version "
                  + "starts");
      case VERSION_NOT_FOLLOWED ->
          onStandardError(
              "this JVM serves, and that product is in it, but lacks the method "
                  + "that would signal its start. A container in it may report instead, or "
                  + "[`jvm`](servers/jvm.md)");
      case EARLY_CLASS_NOT_HOOKED -> onStandardError("the agent may not recognize that server");
      case ATTACHED_TWICE, LOADED_TWICE -> onStandardError("one copy works");
    };
  }

  private static Meaning meaning(SteppingAside line) {
    return switch (line) {
      case START_FAILED -> meaning(LogLine.START_FAILED);
      case ATTACHED_ALREADY, LOADED_ALREADY -> meaning(LogLine.ATTACHED_TWICE);
      case TOO_OLD -> onStandardError("this JVM is too old");
      case FORBIDDEN -> onStandardError("grant the jar that permission");
      case JAR_OVERWRITTEN ->
          onStandardError(
              "[replace the jar](compatibility.md) with `mv` or `install`, not with `cp`");
    };
  }

  private static Meaning inLog(String text) {
    return new Meaning(Place.LOG, text);
  }

  private static Meaning aboveMessage(String text) {
    return new Meaning(Place.ABOVE_MESSAGE, text);
  }

  private static Meaning onStandardError(String text) {
    return new Meaning(Place.STANDARD_ERROR, text);
  }
}
