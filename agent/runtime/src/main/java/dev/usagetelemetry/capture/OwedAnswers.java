package dev.usagetelemetry.capture;

import java.util.ArrayList;
import java.util.List;

/**
 * Counts the applications that were asked for their configuration and have never answered. One that
 * goes in this state may have said no, and nobody can ask it any more, so the doubt stays.
 */
public final class OwedAnswers {

  private final WeakIdentitySet asked = new WeakIdentitySet();
  private final WeakIdentitySet owing = new WeakIdentitySet();

  /** Unlike the set, this includes those that the garbage collector has taken. */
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

  /**
   * The applications that can answer. This calls their code, so it belongs on a reader's thread.
   *
   * @param newcomers of which one that has ended already owes nothing
   * @throws ReadingFailed if one has gone that owes an answer
   */
  public List<Object> open(List<Object> applications, List<Object> newcomers) {
    for (var each : newcomers) {
      if (SpringContexts.hasEnded(each)) {
        release(each);
      }
    }
    var open = new ArrayList<Object>();
    for (var each : applications) {
      if (!SpringContexts.hasEnded(each)) {
        open.add(each);
      }
    }
    requireAllOwingAmong(open);
    return open;
  }

  private synchronized void requireAllOwingAmong(List<Object> open) {
    var gone = owed;
    for (var each : open) {
      gone -= owing.contains(each) ? 1 : 0;
    }
    if (gone > 0) {
      throw new ReadingFailed("an application has gone without an answer");
    }
  }

  /** All that are open have answered, and in time. */
  public synchronized void received() {
    for (var each : owing.liveElements()) {
      owing.remove(each);
    }
    owed = 0;
  }

  private synchronized void release(Object application) {
    owing.remove(application);
    owed--;
  }
}
