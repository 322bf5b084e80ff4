package dev.usagetelemetry.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnreadApplicationsTest {

  private static final String GONE = "an application has gone without an answer";
  private static final Map.Entry<String, String> NO = Map.entry("do.not.track", "1");

  private enum Behavior {
    NOTHING,
    NO,
    FAILS,
    HAS_ENDED
  }

  private static final class Application {
    Behavior behavior = Behavior.NOTHING;

    Optional<List<Map.Entry<String, String>>> values() {
      return switch (behavior) {
        case NOTHING -> Optional.of(List.of());
        case NO -> Optional.of(List.of(NO));
        case FAILS -> throw new ReadingFailed("fails");
        case HAS_ENDED -> Optional.empty();
      };
    }
  }

  private final UnreadApplications answers = new UnreadApplications();
  private final Application shop = new Application();
  private final Application blog = new Application();

  @Test
  void an_application_that_has_gone_without_ever_answering_stays_in_doubt() {
    askWhileTheBlogFails();
    blog.behavior = Behavior.HAS_ENDED;

    assertThatThrownBy(() -> readAll(shop, blog)).hasMessage(GONE);
    assertThatThrownBy(() -> readAll(shop, new Application())).hasMessage(GONE);
  }

  @Test
  void one_answer_is_enough_whatever_fails_before_and_after_it() {
    askWhileTheBlogFails();
    readAll(shop, blog);
    askWhileTheBlogFails();

    assertThat(readAll(shop)).isEmpty();
  }

  @Test
  void an_answer_counts_although_another_application_has_failed_in_that_round() {
    shop.behavior = Behavior.NO;
    askWhileTheBlogFails();

    assertThat(readAll(blog)).containsExactly(NO);
  }

  @Test
  void an_application_owes_an_answer_even_if_the_reader_was_stuck_in_another_one() {
    answers.track(List.of(shop, blog));

    assertThatThrownBy(() -> readAll(shop)).hasMessage(GONE);
  }

  @Test
  void no_application_answers_for_one_that_was_never_seen() {
    answers.addUncaptured();

    assertThatThrownBy(() -> readAll(shop)).hasMessage(GONE);
  }

  private void askWhileTheBlogFails() {
    blog.behavior = Behavior.FAILS;
    assertThatThrownBy(() -> readAll(blog, shop)).hasMessage("fails");
    blog.behavior = Behavior.NOTHING;
  }

  private List<Map.Entry<String, String>> readAll(Object... applications) {
    var all = List.of(applications);
    return answers.readAll(all, answers.track(all), each -> ((Application) each).values());
  }
}
