package dev.usagetelemetry.collector.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.HandTurnedClock;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Knowledge;
import dev.usagetelemetry.collector.intake.RecentRefusals;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests who waits for the page, and how often it is made. */
class CurrentPageTest {

  private static final LocalDate DAY = LocalDate.of(2026, 11, 27);

  private final HandTurnedClock clock = new HandTurnedClock("2026-11-27T12:00:00Z");

  /** What the thread that makes pages has to do. */
  private final ArrayDeque<Runnable> work = new ArrayDeque<>();

  private final RecentRefusals refusals = new RecentRefusals(clock);
  private int minGroup = 20;
  private long writes;
  private int made;
  private boolean fails;
  private Runnable meanwhile = () -> {};
  private Duration takes = Duration.ZERO;

  /** Its readers wait for the test to make the page, however busy the machine is. */
  private final CurrentPage page =
      new CurrentPage(this::make, () -> writes, refusals, work::add, clock, Duration.ofDays(1));

  private Figures make() {
    if (fails) {
      clock.turn(takes);
      throw new IllegalStateException("no disk");
    }
    made++;
    meanwhile.run();
    clock.turn(takes);
    return new Figures(
        DAY.plusDays(made),
        new Threshold(minGroup),
        null,
        List.of(),
        null,
        List.of(),
        null,
        new Knowledge(null, null));
  }

  private static String now(CompletionStage<String> text) {
    return text.toCompletableFuture().getNow("not yet");
  }

  @Test
  void allWaitForTheFirstPageWhichIsMadeOnce() {
    var first = page.json();
    var second = page.json();
    assertThat(now(first)).isEqualTo("not yet");
    work.remove().run();
    assertThat(now(first)).isEqualTo(now(second)).contains("2026-11-28");
    assertThat(work).isEmpty();
  }

  @Test
  void othersGetTheLastPageWhileTheNextIsMade() {
    page.json();
    work.remove().run();
    clock.turn(Duration.ofMinutes(1));
    var asked = page.json();
    assertThat(now(page.json())).contains("2026-11-28");
    assertThat(now(asked)).isEqualTo("not yet");
    work.remove().run();
    assertThat(now(asked)).contains("2026-11-29");
    assertThat(now(page.json())).contains("2026-11-29");
  }

  @Test
  void oneSlowPageIsSoonReplacedButTheSecondIsReusedForTwentyTimesAsLong() {
    takes = Duration.ofSeconds(10);
    page.json();
    work.remove().run();
    clock.turn(Duration.ofSeconds(3));
    page.json();
    work.remove().run();
    clock.turn(Duration.ofSeconds(200));
    assertThat(now(page.json())).contains("2026-11-29");
    assertThat(work).isEmpty();
    clock.turn(Duration.ofSeconds(1));
    page.json();
    assertThat(work).hasSize(1);
  }

  @Test
  @ExpectedWarnings("The page cannot be made")
  void aFailureIsToldAndALaterReaderTriesAgain() {
    fails = true;
    var failed = page.json().toCompletableFuture();
    work.remove().run();
    assertThat(failed).isCompletedExceptionally();
    fails = false;
    clock.turn(Duration.ofSeconds(3));
    var again = page.json();
    work.remove().run();
    assertThat(now(again)).contains("2026-11-28");
  }

  @Test
  void nobodyWaitsForTheNextPageIfPagesAreSlow() {
    takes = Duration.ofSeconds(10);
    for (var round = 0; round < 2; round++) {
      page.json();
      work.remove().run();
      clock.turn(Duration.ofHours(1));
    }

    assertThat(now(page.json())).contains("2026-11-29");
    work.remove().run();
    assertThat(now(page.json())).contains("2026-11-30");
  }

  @Tag("full")
  @Test
  void aReaderGetsTheLastPageIfTheNextIsLate() {
    var withRealTimeout = new CurrentPage(this::make, () -> 0, null, work::add, clock);
    withRealTimeout.json();
    work.remove().run();
    clock.turn(Duration.ofHours(1));

    assertThat(withRealTimeout.json())
        .succeedsWithin(Duration.ofSeconds(30))
        .asString()
        .contains("2026-11-28");
  }

  @Test
  void onlyAPageThatWasReadIsRenewed() {
    page.renewIfDue();
    assertThat(work).isEmpty();
    page.json();
    work.remove().run();
    clock.turn(Duration.ofMinutes(61));

    page.renewIfDue();
    work.remove().run();

    assertThat(now(page.json())).contains("2026-11-29");
  }

  @Test
  @ExpectedWarnings("The page cannot be made")
  void theLastPageStaysWhileNewOnesFailAndSaysSo() {
    page.html(false);
    work.remove().run();
    fails = true;
    clock.turn(Duration.ofMinutes(1));
    var stale = page.html(false);
    work.remove().run();
    assertThat(now(stale)).contains("2026-11-28").containsOnlyOnce("This page is out of date");
    assertThat(page.hasFailed()).isTrue();

    fails = false;
    clock.turn(Duration.ofMinutes(1));
    var renewed = page.html(false);
    work.remove().run();
    assertThat(now(renewed)).contains("2026-11-29").doesNotContain("This page is out of date");
    assertThat(page.hasFailed()).isFalse();
  }

  /** Asks for the page, and lets the page's thread do all that it has to do. */
  private String reload() {
    var asked = page.html(false);
    while (!work.isEmpty()) {
      work.remove().run();
    }
    return now(asked);
  }

  @Test
  void theFirstReloadAfterAMessageShowsItAndFurtherReloadsCostNothing() {
    minGroup = 1;
    takes = Duration.ofSeconds(1);
    for (var messages = 1; messages <= 20; messages++) {
      writes++;
      assertThat(reload())
          .contains("Made on " + DAY.plusDays(messages))
          .doesNotContain("Newer messages");
      reload();
    }
    assertThat(made).isEqualTo(20);
  }

  @Test
  void aReaderDoesNotTakeAPageThatWasBegunBeforeTheMessage() {
    minGroup = 1;
    reload();
    var late = new ArrayList<CompletionStage<String>>();
    meanwhile =
        () -> {
          meanwhile = () -> {};
          writes++;
          late.add(page.html(false));
          late.add(page.html(false));
        };
    writes++;

    assertThat(reload()).contains("Made on 2026-11-29").doesNotContain("Newer messages");
    assertThat(late).hasSize(2).allMatch(each -> now(each).contains("Made on 2026-11-30"));
    assertThat(made).isEqualTo(3);
  }

  @Test
  void steadyMessagesAndReadersTakeAboutATenthOfTheTime() {
    minGroup = 1;
    takes = Duration.ofSeconds(4);
    var end = clock.instant().plus(Duration.ofHours(1));
    while (clock.instant().isBefore(end)) {
      writes++;
      reload();
      clock.turn(Duration.ofSeconds(5));
    }
    assertThat(takes.multipliedBy(made)).isLessThan(Duration.ofMinutes(8));
  }

  @Test
  void pollersOfABusyCollectorNeverWaitAndTakeATwentiethOfTheTime() {
    minGroup = 1;
    takes = Duration.ofSeconds(3);
    reload();
    writes++;
    reload();
    made = 0;
    for (var second = 0; second < 130; second++) {
      writes++;
      assertThat(page.json().toCompletableFuture()).isDone();
      assertThat(page.metrics().toCompletableFuture()).isDone();
      while (!work.isEmpty()) {
        work.remove().run();
      }
      clock.turn(Duration.ofSeconds(1));
    }
    assertThat(made).isEqualTo(2);
    assertThat(reload()).doesNotContain("Newer messages");
  }

  @Test
  void aSlowPageSaysWhenItWasMadeAndKeepsItsPromiseOfTheNext() {
    minGroup = 1;
    takes = Duration.ofSeconds(30);
    reload();
    clock.turn(Duration.ofSeconds(30));
    assertThat(reload()).contains("Made at 12:01 UTC").doesNotContain("Newer messages");

    writes++;
    assertThat(reload())
        .contains("Made at 12:01 UTC", "Newer messages are waiting", "at about 12:11 UTC");
    clock.turn(Duration.ofSeconds(601));
    page.renewIfDue();
    work.remove().run();

    assertThat(now(page.html(false)))
        .contains("Made at 12:11 UTC")
        .doesNotContain("Newer messages");
  }

  @Test
  void aPublicPageTellsNothingAboutArrivingOrRefusedMessages() {
    var before = reload();
    writes++;
    refusals.add(404, "check the URL");

    assertThat(reload()).isEqualTo(before).doesNotContain("Made at");
  }

  @Test
  void aRefusalIsOnThePrivatePageAtOnceAndForADay() {
    minGroup = 1;
    reload();
    refusals.add(404, "check the URL");
    assertThat(reload())
        .contains("On 2026-11-27 at 12:00 UTC, a message was refused with 404: check the URL.");

    clock.turn(Duration.ofDays(2));
    assertThat(reload()).doesNotContain("was refused");
  }

  @Test
  @ExpectedWarnings("The page cannot be made")
  void readersOfAFirstPageThatFailsTakeATwentiethOfTheTime() {
    fails = true;
    takes = Duration.ofSeconds(3);
    page.html(false);
    work.remove().run();
    for (var second = 0; second < 60; second++) {
      assertThat(page.html(false).toCompletableFuture()).isCompletedExceptionally();
      assertThat(page.json().toCompletableFuture()).isCompletedExceptionally();
      assertThat(page.lastMetrics()).isEmpty();
      clock.turn(Duration.ofSeconds(1));
    }
    assertThat(work).isEmpty();

    fails = false;
    clock.turn(Duration.ofSeconds(1));
    assertThat(reload()).contains("Made on 2026-11-28");
  }

  @Test
  @ExpectedWarnings("The page cannot be made")
  void changedInputsEndTheWaitAfterAFirstPageThatFailed() {
    fails = true;
    page.html(false);
    work.remove().run();
    fails = false;
    page.outdate();
    work.remove().run();

    assertThat(now(page.html(false))).contains("Made on 2026-11-28");
  }

  @Test
  void aClockThatIsSetBackDoesNotKeepAPage() {
    page.json();
    work.remove().run();
    clock.turn(Duration.ofDays(-400));
    var asked = page.json();
    work.remove().run();
    assertThat(now(asked)).contains("2026-11-29");
  }
}
