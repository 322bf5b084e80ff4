package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.document.Dictionary;
import dev.usagetelemetry.cli.message.LedgerReader.Findings;
import dev.usagetelemetry.ledger.DeliveryStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The content of a ledger's HTML page: what was checked, where the messages went, and each message
 * with its changes, the newest first.
 *
 * @param omitted how many older messages did not fit in memory
 * @param dictionaries the field descriptions, which are available only for built-in profiles
 */
record LedgerPage(
    Findings findings,
    long omitted,
    Counts total,
    Collection<Counts> endpoints,
    Collection<Day> days,
    List<Dictionary> dictionaries) {

  /** The page lists no changes of these fields, because they change with every message. */
  private static final List<String> ALWAYS_NEW = List.of("uptime", "countedFor", "receipt");

  private static final int MAX_LINKS = 20;
  private static final String ABSENT = "absent";
  private static final String UNRECORDED = "an endpoint that is not recorded";

  /** How many of some messages have each delivery status. */
  static final class Counts {
    final String name;
    long delivered;
    long possiblyLeft;
    long neverLeft;

    Counts(String name) {
      this.name = name;
    }

    void add(DeliveryStatus status) {
      delivered += status == DeliveryStatus.DELIVERED ? 1 : 0;
      possiblyLeft += status == DeliveryStatus.POSSIBLY_LEFT ? 1 : 0;
      neverLeft += status == DeliveryStatus.NEVER_LEFT ? 1 : 0;
    }
  }

  record Day(Counts counts, List<Message> messages) {}

  record Fact(String name, String text) {}

  record Change(String field, String was, String is) {}

  /**
   * A message on the page. Its texts are made only while it is written, to save memory.
   *
   * @param previous the previous message of the same server, as far as the ledger shows that
   */
  record Message(LedgerMessage kept, @Nullable LedgerMessage previous, SentMessages sent) {
    String time() {
      return kept.time().toString().replaceAll(".*T|Z", "");
    }

    DeliveryStatus status() {
      return sent.statusOf(kept);
    }

    List<Fact> facts() {
      return factsOf(kept, sent);
    }

    String text() {
      return MessageSink.indented(kept.message());
    }

    boolean hasPrevious() {
      return previous != null;
    }

    List<Change> changes() {
      var now = MessageSink.fields(kept.message());
      var last = previous == null ? now : MessageSink.fields(previous.message());
      var names = new LinkedHashMap<>(now);
      last.forEach(names::putIfAbsent);
      ALWAYS_NEW.forEach(names::remove);
      return names.keySet().stream()
          .map(
              name ->
                  new Change(name, last.getOrDefault(name, ABSENT), now.getOrDefault(name, ABSENT)))
          .filter(change -> !change.was().equals(change.is()))
          .toList();
    }
  }

  static LedgerPage of(Findings findings, List<LedgerMessage> kept, SentMessages sent) {
    var messages = new ArrayList<Message>();
    for (var ofServer : Backlog.byServer(kept)) {
      for (var i = 0; i < ofServer.size(); i++) {
        messages.add(new Message(ofServer.get(i), i == 0 ? null : ofServer.get(i - 1), sent));
      }
    }
    messages.sort(
        Comparator.comparing(
            Message::kept,
            Comparator.comparing(LedgerMessage::time).thenComparing(LedgerMessage::number)));
    Collections.reverse(messages);
    var total = new Counts("");
    var endpoints = new TreeMap<String, Counts>();
    var days = new LinkedHashMap<String, Day>();
    var products = new TreeSet<String>();
    for (var message : messages) {
      var date = message.kept().time().toString().replaceFirst("T.*", "");
      var day = days.computeIfAbsent(date, first -> new Day(new Counts(date), new ArrayList<>()));
      day.messages().add(message);
      day.counts().add(message.status());
      total.add(message.status());
      destinations(message.kept(), sent)
          .forEach((url, status) -> endpoints.computeIfAbsent(url, Counts::new).add(status));
      products.add(message.kept().profile());
    }
    products.retainAll(BuiltIn.ids());
    return new LedgerPage(
        findings,
        findings.messages() - kept.size(),
        total,
        endpoints.values(),
        days.values(),
        products.stream().map(id -> Dictionary.of(NamedProfile.read(id))).toList());
  }

  /** Returns each endpoint that has or may have got a message. */
  private static Map<String, DeliveryStatus> destinations(LedgerMessage kept, SentMessages sent) {
    var all = new HashMap<String, DeliveryStatus>();
    all.put(named(kept.endpoint()), kept.status());
    for (var each : sent.attemptsOf(kept)) {
      all.merge(
          named(each.endpoint()), each.status(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    }
    all.values().removeIf(DeliveryStatus.NEVER_LEFT::equals);
    return all;
  }

  /** Returns under which consent a message was made, and who has tried to send it where. */
  static List<Fact> factsOf(LedgerMessage kept, SentMessages sent) {
    var facts = new ArrayList<Fact>();
    facts.add(new Fact("Consent", kept.consent().isEmpty() ? "not recorded" : kept.consent()));
    if (kept.status() != DeliveryStatus.NEVER_LEFT || !kept.endpoint().isEmpty()) {
      facts.add(new Fact("Endpoint", named(kept.endpoint())));
    }
    facts.add(new Fact("Server", kept.outcomeInWords()));
    for (var each : sent.attemptsOf(kept)) {
      var when = each.time().isEmpty() ? "" : " at " + each.time();
      facts.add(new Fact("ledger send", each.outcome() + ", to " + named(each.endpoint()) + when));
    }
    return facts;
  }

  private static String named(String endpoint) {
    return endpoint.isEmpty() ? UNRECORDED : endpoint;
  }

  /** Returns the newest messages at which the check has found a problem, for links to them. */
  List<LedgerMessage> marked() {
    return days.stream()
        .flatMap(day -> day.messages().stream().map(Message::kept))
        .filter(kept -> !kept.problem().isEmpty())
        .limit(MAX_LINKS)
        .toList();
  }

  boolean hasMessages() {
    return !days.isEmpty();
  }

  boolean hasOmitted() {
    return omitted > 0;
  }
}
