package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.document.Dictionary;
import dev.usagetelemetry.cli.message.LedgerReader.Findings;
import dev.usagetelemetry.ledger.DeliveryStatus;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a ledger's HTML page: what was checked, and what left on each day and where to,
 * the newest first.
 *
 * @param messages those in the ledger, and those that left before it lost their lines
 * @param all the cards of all days
 */
record LedgerPage(
    Path file, Findings findings, SentMessages sent, List<LedgerMessage> messages, Group all) {

  private static final int MAX_LINKS = 20;

  record Fact(String name, String text) {}

  /**
   * An attempt in which a message has or may have left, or a message that never left. Its texts are
   * made only while it is written, to save memory.
   *
   * @param attempt null if the message never left
   * @param isLast whether this is the message's last card, which alone lists all its attempts
   * @param isFirstDay whether this card shows the start of an attempt that ended on another day
   */
  record Card(
      LedgerMessage kept,
      @Nullable Attempt attempt,
      boolean isLast,
      boolean isFirstDay,
      String time,
      SentMessages sent) {

    String day() {
      return dayOf(time);
    }

    DeliveryStatus status() {
      if (attempt == null) {
        return DeliveryStatus.NEVER_LEFT;
      }
      return isFirstDay ? DeliveryStatus.POSSIBLY_LEFT : attempt.status();
    }

    String destination() {
      return attempt == null ? "" : attempt.destination();
    }

    String content() {
      return attempt == null ? "" : attempt.content(kept);
    }

    List<Fact> facts() {
      var attempts = isLast ? sent.attemptsOf(kept) : List.<Attempt>of();
      return factsOf(kept, attempt != null && attempts.size() == 1 ? List.of() : attempts);
    }

    /** Returns the message as it left, or as it is recorded. */
    String text() {
      var sections = attempt == null ? null : attempt.sections();
      return MessageSink.indented(sections == null ? kept.message() : kept.messageWith(sections));
    }
  }

  /** The cards of a day, of an endpoint, or of both. */
  record Group(String name, List<Card> cards) {

    /** Returns how many different messages have or may have left. */
    long left() {
      return cards.stream()
          .filter(card -> card.attempt != null)
          .map(card -> card.kept.id())
          .distinct()
          .count();
    }

    Counts counts() {
      return Counts.of(cards.stream().map(Card::status).toList());
    }

    List<Group> days() {
      return groups(
          cards.stream()
              .collect(Collectors.groupingBy(Card::day, LinkedHashMap::new, Collectors.toList())));
    }

    List<Group> endpoints() {
      return groups(
          cards.stream()
              .filter(card -> card.attempt != null)
              .collect(
                  Collectors.groupingBy(Card::destination, TreeMap::new, Collectors.toList())));
    }

    private static List<Group> groups(Map<String, List<Card>> byName) {
      return byName.entrySet().stream()
          .map(each -> new Group(each.getKey(), each.getValue()))
          .toList();
    }

    String anchor() {
      return name.replace(' ', '-');
    }

    /** Leaves out the cards, since Mustache makes a text of each section's value. */
    @Override
    public String toString() {
      return name;
    }
  }

  record Counts(int delivered, int possiblyLeft, int neverLeft) {
    static Counts of(List<DeliveryStatus> statuses) {
      return new Counts(
          Collections.frequency(statuses, DeliveryStatus.DELIVERED),
          Collections.frequency(statuses, DeliveryStatus.POSSIBLY_LEFT),
          Collections.frequency(statuses, DeliveryStatus.NEVER_LEFT));
    }
  }

  static LedgerPage of(
      Path file, Findings findings, List<LedgerMessage> ofLedger, SentMessages sent) {
    var messages =
        Stream.concat(sent.deleted().stream(), ofLedger.stream())
            .filter(kept -> kept.hasMessage() || sent.statusOf(kept) != DeliveryStatus.NEVER_LEFT)
            .toList();
    var cards = new ArrayList<Card>();
    for (var kept : messages) {
      var left = sent.attemptsOf(kept).stream().filter(Attempt::mayHaveLeft).iterator();
      if (!left.hasNext()) {
        cards.add(new Card(kept, null, true, false, kept.time().toString(), sent));
      }
      while (left.hasNext()) {
        var attempt = left.next();
        if (!dayOf(attempt.begun()).equals(dayOf(attempt.time()))) {
          cards.add(new Card(kept, attempt, false, true, attempt.begun(), sent));
        }
        cards.add(new Card(kept, attempt, !left.hasNext(), false, attempt.time(), sent));
      }
    }
    cards.sort(Comparator.comparing(Card::time));
    Collections.reverse(cards);
    return new LedgerPage(file, findings, sent, messages, new Group("All days", cards));
  }

  private static String dayOf(String time) {
    return time.isEmpty() ? "Unknown day" : time.replaceFirst("T.*", "");
  }

  /** Returns one card for each attempt, also for an attempt that stands under two days. */
  Group attempts() {
    return new Group(all.name(), all.cards().stream().filter(card -> !card.isFirstDay).toList());
  }

  /** Returns under which consent a message was made, followed by these attempts to send it. */
  static List<Fact> factsOf(LedgerMessage kept, List<Attempt> attempts) {
    var facts = new ArrayList<Fact>();
    facts.add(new Fact("Consent", kept.consent().isEmpty() ? "not recorded" : kept.consent()));
    if (kept.hasMessage() && kept.attemptOfServer().isEmpty()) {
      facts.add(new Fact("When made", kept.outcome()));
    }
    attempts.forEach(each -> facts.add(new Fact("Attempt", each.describe(kept))));
    return facts;
  }

  Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS);
  }

  /** Counts each message once, by how far it has come. */
  Counts total() {
    return Counts.of(messages.stream().map(sent::statusOf).toList());
  }

  /** Returns the field descriptions, which are available only for built-in profiles. */
  List<Dictionary> dictionaries() {
    return messages.stream()
        .filter(LedgerMessage::hasMessage)
        .map(LedgerMessage::profile)
        .distinct()
        .sorted()
        .filter(BuiltIn.ids()::contains)
        .map(id -> Dictionary.of(NamedProfile.read(id)))
        .toList();
  }

  /** Returns the first messages that have a damaged line, for links to them. */
  List<LedgerMessage> marked() {
    return messages.stream().filter(kept -> !kept.problem().isEmpty()).limit(MAX_LINKS).toList();
  }

  boolean isRotated() {
    return findings.proof().first() > 1;
  }

  boolean hasMessages() {
    return !messages.isEmpty();
  }

  /** Returns how many older messages did not fit in memory; empty if all did. */
  String omitted() {
    var count = findings.messages() - messages.stream().filter(LedgerMessage::hasMessage).count();
    return count == 0 ? "" : Long.toString(count);
  }
}
