package dev.usagetelemetry.collector.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.HandTurnedClock;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Knowledge;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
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

  private int made;
  private boolean fails;
  private Duration takes = Duration.ZERO;

  /** Its readers wait for the test to make the page, however busy the machine is. */
  private final CurrentPage page =
      new CurrentPage(this::make, work::add, clock, Duration.ofDays(1));

  private Figures make() {
    if (fails) {
      throw new IllegalStateException("no disk");
    }
    made++;
    clock.turn(takes);
    return new Figures(
        DAY.plusDays(made),
        new Threshold(20),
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
  void aFailureIsToldAndTheNextReaderTriesAgain() {
    fails = true;
    var failed = page.json().toCompletableFuture();
    work.remove().run();
    assertThat(failed).isCompletedExceptionally();
    fails = false;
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
    var withRealTimeout = new CurrentPage(this::make, work::add, clock);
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
    page.renew();
    assertThat(work).isEmpty();
    page.json();
    work.remove().run();
    clock.turn(Duration.ofHours(1));

    page.renew();
    work.remove().run();

    assertThat(now(page.json())).contains("2026-11-29");
  }

  @Test
  @ExpectedWarnings("The page cannot be made")
  void theLastPageStaysWhileNewOnesFailAndSaysSo() {
    page.html();
    work.remove().run();
    fails = true;
    clock.turn(Duration.ofMinutes(1));
    var stale = page.html();
    work.remove().run();
    assertThat(now(stale)).contains("2026-11-28").containsOnlyOnce("This page is out of date");
    assertThat(page.hasFailed()).isTrue();

    fails = false;
    clock.turn(Duration.ofMinutes(1));
    var renewed = page.html();
    work.remove().run();
    assertThat(now(renewed)).contains("2026-11-29").doesNotContain("This page is out of date");
    assertThat(page.hasFailed()).isFalse();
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
