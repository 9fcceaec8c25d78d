package dev.faultline.fault;

import dev.faultline.network.Envelope;
import dev.faultline.network.NamedMessage;
import dev.faultline.trace.Fact;
import dev.faultline.trace.ScenarioDefinedFact;
import dev.faultline.values.NodeId;
import dev.faultline.values.PerClassCache;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Notifies the listeners that wait for a fact, a message or a point of a disk sync. */
final class TriggerRegistry {
  /** Subscriptions by the simple name of a fact's class; iteration order has no effect. */
  private final Map<EventTrigger, List<Subscription>> events = new HashMap<>();

  private final PerClassCache<List<Subscription>> byClass =
      new PerClassCache<>(type -> ofEvent(new FactTrigger(type.getSimpleName())));
  private final Map<StartCondition.DiskPoint, List<Subscription>> disks =
      new EnumMap<>(StartCondition.DiskPoint.class);

  private final PerClassCache<List<Subscription>> sent = byMessage(MessageTrigger.Point.SENT);
  private final PerClassCache<List<Subscription>> received =
      byMessage(MessageTrigger.Point.RECEIVED);

  /** Is run when a subscription needs messages, which other runs do not pay for. */
  private final Runnable observeMessages;

  TriggerRegistry(Runnable observeMessages) {
    this.observeMessages = observeMessages;
  }

  @FunctionalInterface
  interface Listener {
    /** Called with the node and the virtual time in nanoseconds at which the trigger occurred. */
    void on(NodeId node, long now);
  }

  /** A listener, with the node and the occurrence that it waits for. */
  static final class Subscription {
    private final Optional<NodeId> only;
    private final Listener listener;

    /** The occurrence of the trigger that notifies the listener, from 1; 0 for every occurrence. */
    private final int nth;

    private int seen;

    Subscription(Optional<NodeId> only, int nth, Listener listener) {
      this.only = only;
      this.nth = nth;
      this.listener = listener;
    }

    /** Returns how often the trigger has occurred, up to the awaited occurrence. */
    int seen() {
      return seen;
    }

    /**
     * Counts an occurrence, notifies the listener on a match, and returns whether to unsubscribe.
     */
    boolean isDoneAfter(NodeId node, long now) {
      if (only.isPresent() && !only.get().equals(node)) {
        return false;
      }
      seen++;
      if (nth == 0 || seen == nth) {
        listener.on(node, now);
      }
      return seen == nth;
    }
  }

  /** Notifies the listener once, at the n-th report of a fact. */
  Subscription await(StartCondition.OnEvent anchor, Listener listener) {
    Subscription subscription = new Subscription(anchor.node(), anchor.nth(), listener);
    add(anchor.event(), subscription);
    return subscription;
  }

  /** Notifies the listener once, the n-th time that a sync reaches a point. */
  Subscription await(StartCondition.OnDisk anchor, Listener listener) {
    Subscription subscription = new Subscription(anchor.node(), anchor.nth(), listener);
    ofDisk(anchor.point()).add(subscription);
    return subscription;
  }

  /** Notifies the listener on every occurrence. */
  void subscribe(FaultRule.Trigger trigger, Listener listener) {
    switch (trigger) {
      case FaultRule.EventOccurred reported ->
          add(reported.event(), new Subscription(reported.node(), 0, listener));
      case FaultRule.DiskReached reached ->
          ofDisk(reached.point()).add(new Subscription(reached.node(), 0, listener));
    }
  }

  private void add(EventTrigger event, Subscription subscription) {
    if (event instanceof MessageTrigger) {
      observeMessages.run();
    }
    ofEvent(event).add(subscription);
  }

  private PerClassCache<List<Subscription>> byMessage(MessageTrigger.Point point) {
    return new PerClassCache<>(type -> ofEvent(new MessageTrigger(type.getSimpleName(), point)));
  }

  private List<Subscription> ofEvent(EventTrigger event) {
    return events.computeIfAbsent(event, absent -> new ArrayList<>());
  }

  private List<Subscription> ofDisk(StartCondition.DiskPoint point) {
    return disks.computeIfAbsent(point, name -> new ArrayList<>());
  }

  void on(Fact fact, NodeId node, long now) {
    if (!events.isEmpty()) {
      notifyListeners(
          fact instanceof ScenarioDefinedFact named
              ? events.get(new FactTrigger(named.name()))
              : byClass.get(fact.getClass()),
          node,
          now);
    }
  }

  void onMessage(Object message, boolean isSent, NodeId node, long now) {
    if (message instanceof NamedMessage named) {
      MessageTrigger.Point point =
          isSent ? MessageTrigger.Point.SENT : MessageTrigger.Point.RECEIVED;
      notifyListeners(events.get(new MessageTrigger(named.typeName(), point)), node, now);
    } else {
      notifyListeners((isSent ? sent : received).get(Envelope.typeOf(message)), node, now);
    }
  }

  void atSyncPoint(NodeId node, boolean complete, long now) {
    if (!disks.isEmpty()) {
      notifyListeners(
          disks.get(
              complete
                  ? StartCondition.DiskPoint.AFTER_SYNC
                  : StartCondition.DiskPoint.BEFORE_SYNC),
          node,
          now);
    }
  }

  private static void notifyListeners(
      @Nullable List<Subscription> subscriptions, NodeId node, long now) {
    int i = 0;
    while (subscriptions != null && i < subscriptions.size()) {
      if (subscriptions.get(i).isDoneAfter(node, now)) {
        subscriptions.remove(i);
      } else {
        i++;
      }
    }
  }

  void clear() {
    events.values().forEach(List::clear);
    disks.clear();
  }
}
