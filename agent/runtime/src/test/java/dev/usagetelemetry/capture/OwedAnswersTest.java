package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class OwedAnswersTest {

  private final OwedAnswers answers = new OwedAnswers();
  private final Object shop = new Object();
  private final Object blog = new Object();

  @Test
  void an_application_that_has_gone_without_ever_answering_stays_in_doubt() {
    ask(shop, blog);

    assertThatThrownBy(() -> ask(shop)).hasMessage("an application has gone without an answer");
    assertThatThrownBy(() -> ask(shop, new Object())).isInstanceOf(ReadingFailed.class);
  }

  @Test
  void one_answer_is_enough_whatever_fails_before_and_after_it() {
    ask(shop, blog);
    ask(shop, blog);
    answers.received();
    ask(shop, blog);

    assertThat(ask(shop)).containsExactly(shop);
  }

  @Test
  void an_application_owes_an_answer_even_if_the_reader_was_stuck_in_another_one() {
    ask(shop);
    answers.expectFrom(List.of(shop, blog));

    assertThatThrownBy(() -> ask(shop)).isInstanceOf(ReadingFailed.class);
  }

  private List<Object> ask(Object... applications) {
    var all = List.of(applications);
    return answers.open(all, answers.expectFrom(all));
  }
}
