package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.document.Dictionary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Renders a ledger as one self-contained HTML page, with each day's messages and what has changed
 * between them.
 *
 * @param problem why the ledger is not intact, or empty if it is
 * @param dictionaries the field descriptions, which are available only for built-in profiles
 */
record LedgerPage(String problem, List<Day> days, List<Dictionary> dictionaries) {

  /**
   * The ledger's HTML page lists no changes of this field, because it changes with every message.
   */
  private static final String UPTIME = "uptime";

  private static final String ABSENT = "absent";
  private static final int DATE = "2026-11-25".length();

  record Day(String date, List<Message> messages) {
    long sent() {
      return messages.stream().filter(each -> each.kept().outcome().equals("sent")).count();
    }

    long notSent() {
      return messages.size() - sent();
    }
  }

  /** A message, and how it differs from the previous message of the same server. */
  record Message(LedgerMessage kept, boolean isFirst, List<Change> changes) {
    String time() {
      return kept.time().substring(DATE).replaceAll("[TZ]", "");
    }

    String text() {
      return MessageSink.indented(kept.message());
    }
  }

  record Change(String field, String was, String is) {}

  static String of(List<LedgerMessage> messages, String problem) {
    var days = new TreeMap<String, List<Message>>();
    var products = new TreeSet<String>();
    // The previous message of each server, because several servers may share a ledger.
    var previous = new HashMap<String, Map<String, String>>();
    for (var kept : messages) {
      var fields = MessageSink.fields(kept.message());
      var last = previous.put(kept.profile() + kept.message().at("/cluster/nodeId"), fields);
      days.computeIfAbsent(kept.time().substring(0, DATE), none -> new ArrayList<>())
          .add(new Message(kept, last == null, changes(last, fields)));
      products.add(kept.profile());
    }
    products.retainAll(BuiltIn.ids());
    return Documents.write(
        "ledger.html",
        new LedgerPage(
            problem,
            days.entrySet().stream().map(day -> new Day(day.getKey(), day.getValue())).toList(),
            products.stream().map(id -> Dictionary.of(NamedProfile.read(id))).toList()));
  }

  private static List<Change> changes(@Nullable Map<String, String> last, Map<String, String> now) {
    var changes = new ArrayList<Change>();
    if (last != null) {
      var names = new LinkedHashMap<>(now);
      last.forEach(names::putIfAbsent);
      names.remove(UPTIME);
      for (var name : names.keySet()) {
        var was = last.getOrDefault(name, ABSENT);
        var is = now.getOrDefault(name, ABSENT);
        if (!was.equals(is)) {
          changes.add(new Change(name, was, is));
        }
      }
    }
    return changes;
  }
}
