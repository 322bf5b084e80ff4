package com.example.eventstore;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Groups of consumers that share the events of a stream. */
final class PersistentSubscriptionService extends Component {

  /**
   * One group.
   *
   * @param group name of the group
   */
  record Subscription(String group) {}

  /** By stream; empty until they are loaded. */
  private Optional<Map<String, List<Subscription>>> subscriptionsByStream = Optional.empty();

  PersistentSubscriptionService() {
    super("PersistentSubscriptions");
  }

  @Override
  protected void onStart() {
    subscriptionsByStream = Optional.of(new ConcurrentHashMap<>());
  }

  void subscribe(String stream, String group) {
    register(new Subscription(group), stream);
  }

  void unsubscribe(String stream, String group) {
    for (var subscription : subscriptionsOf(stream)) {
      if (subscription.group().equals(group)) {
        remove(subscription, stream);
      }
    }
  }

  private void register(Subscription subscription, String stream) {
    subscriptionsOf(stream).add(subscription);
  }

  private void remove(Subscription subscription, String stream) {
    subscriptionsOf(stream).remove(subscription);
  }

  private List<Subscription> subscriptionsOf(String stream) {
    return subscriptionsByStream
        .orElseThrow()
        .computeIfAbsent(stream, unused -> new CopyOnWriteArrayList<>());
  }
}
