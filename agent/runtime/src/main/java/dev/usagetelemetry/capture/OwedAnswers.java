package dev.usagetelemetry.capture;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Counts the applications that were asked for their configuration and have never answered. One that
 * goes in this state may have said no, and nobody can ask it any more, so the doubt stays.
 */
public final class OwedAnswers {

  private final WeakIdentitySet asked = new WeakIdentitySet();
  private final WeakIdentitySet owing = new WeakIdentitySet();
  private final Set<Map.Entry<String, String>> heard = new LinkedHashSet<>();

  /** How many owe an answer, including those that the garbage collector has taken. */
  private int owed;

  /** Notes that these are asked now, and returns those that were never asked before. */
  public synchronized List<Object> expectFrom(List<Object> applications) {
    var newcomers = new ArrayList<Object>();
    for (var each : applications) {
      if (!asked.contains(each)) {
        asked.add(each);
        owing.add(each);
        newcomers.add(each);
      }
    }
    owed += newcomers.size();
    return newcomers;
  }

  /** An application runs that cannot be asked. The answer of a later one is not its answer. */
  public synchronized void expectFromUnseen() {
    owed++;
  }

  /**
   * Asks each application, also after one has failed. This calls their code, so it belongs on a
   * reader's thread.
   *
   * @param newcomers of which one that has ended already owes nothing
   * @param question gives the values of one application; empty if that has ended
   * @return all values so far, also those of a round that has failed or was late
   * @throws ReadingFailed if one fails, or one has gone that owes an answer
   */
  public List<Map.Entry<String, String>> ask(
      List<Object> applications,
      List<Object> newcomers,
      Function<Object, Optional<List<Map.Entry<String, String>>>> question) {
    for (var each : newcomers) {
      if (SpringContexts.hasEnded(each)) {
        answered(each, List.of());
      }
    }
    @Nullable ReadingFailed failure = null;
    for (var each : applications) {
      ReadingFailed.throwIfCancelled();
      try {
        var values = question.apply(each);
        if (values.isPresent()) {
          answered(each, values.get());
        }
      } catch (ReadingFailed unknown) {
        failure = unknown;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return allAnswers();
  }

  private synchronized void answered(Object application, List<Map.Entry<String, String>> values) {
    heard.addAll(values);
    if (owing.contains(application)) {
      owing.remove(application);
      owed--;
    }
  }

  private synchronized List<Map.Entry<String, String>> allAnswers() {
    if (owed > 0) {
      throw new ReadingFailed("an application has gone without an answer");
    }
    return new ArrayList<>(heard);
  }
}
