package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.intake.RecentRefusals.Refusal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The view model of {@code live.html}: what a running collector adds to the top of a cached page.
 *
 * @param made when the page was made; null for a public page, which must not tell when messages
 *     arrive
 * @param isBehind whether messages are stored that the page lacks
 * @param nextPage when the next page is begun; null if it is being made
 * @param failure why no newer page can be made; empty if nothing has failed
 * @param awaitsFirstMessage whether the page is empty, and this process receives messages
 */
record LiveNotes(
    @Nullable Instant made,
    boolean isBehind,
    @Nullable Instant nextPage,
    String failure,
    boolean awaitsFirstMessage,
    boolean isOwnFleet,
    List<Refusal> refusals) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm 'UTC'").withZone(ZoneOffset.UTC);

  private static final DateTimeFormatter DAY_AND_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd 'at' HH:mm 'UTC'").withZone(ZoneOffset.UTC);

  static LiveNotes ofPublicPage(String failure) {
    return new LiveNotes(null, false, null, failure, false, false, List.of());
  }

  String madeAt() {
    return made == null ? "" : TIME.format(made);
  }

  String nextPageAt() {
    return nextPage == null ? "" : TIME.format(nextPage);
  }

  List<String> refused() {
    return refusals.stream()
        .map(each ->
            "On %s, a message was refused with %d: %s."
                .formatted(DAY_AND_TIME.format(each.time()), each.status(), each.advice()))
        .toList();
  }

  String addTo(String page) {
    var end = page.indexOf("</header>");
    return page.substring(0, end) + Html.page("live.html", this) + page.substring(end);
  }
}
