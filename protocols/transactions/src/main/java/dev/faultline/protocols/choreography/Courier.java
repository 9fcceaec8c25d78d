package dev.faultline.protocols.choreography;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.Alarms;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Brings events to nodes, and again what does not arrive. A node that has fallen behind would never
 * catch up if it got ever more messages: it gets longer ones instead, and more time.
 */
final class Courier {
  /** So many messages may be on their way to a node; what comes then waits for an answer. */
  private static final int MOST_MESSAGES = 3;

  private final Context<ChoreographyMessage> context;
  private final ChoreographyConfig config;
  private final Function<List<Event>, ChoreographyMessage> wrap;
  private final SortedMap<NodeId, Way> ways = new TreeMap<>();
  private final Alarms<NodeId> alarms;

  /** The way to a node. */
  private final class Way {
    /** What has not arrived, and since when it should. */
    final SequencedMap<Event, Long> missing = new LinkedHashMap<>();

    /** What the next message takes along. */
    final SequencedSet<Event> waiting = new LinkedHashSet<>();

    int messages;

    /** Before all that is missing is sent again, nanoseconds. */
    long pause = config.retry().min().toNanos();
  }

  /**
   * @param name what the timer is for, shown in traces
   */
  Courier(
      Context<ChoreographyMessage> context,
      ChoreographyConfig config,
      String name,
      Function<List<Event>, ChoreographyMessage> wrap) {
    this.context = context;
    this.config = config;
    this.wrap = wrap;
    this.alarms = new Alarms<>(context, name, this::again);
  }

  private Way way(NodeId to) {
    return ways.computeIfAbsent(to, each -> new Way());
  }

  /** Brings events to a node, unless they are on their way already. */
  void bring(NodeId to, Collection<Event> events) {
    Way way = way(to);
    for (Event event : events) {
      if (way.missing.putIfAbsent(event, context.nanoTime()) == null) {
        way.waiting.add(event);
      }
    }
    send(to, way);
  }

  private void send(NodeId to, Way way) {
    if (!way.waiting.isEmpty() && way.messages < MOST_MESSAGES) {
      context.send(to, wrap.apply(List.copyOf(way.waiting)));
      way.waiting.clear();
      way.messages++;
      if (!alarms.isSet(to)) {
        alarms.set(to, Duration.ofNanos(way.pause));
      }
    }
  }

  private void again(NodeId to) {
    Way way = way(to);
    way.messages = 0;
    way.waiting.addAll(way.missing.keySet());
    way.pause = Math.max(way.pause, Math.min(2 * way.pause, config.retry().max().toNanos()));
    send(to, way);
  }

  /** A node has events; it may have told so before. */
  void arrived(NodeId to, Collection<Event> events) {
    Way way = way(to);
    way.waiting.removeAll(events);
    way.messages = Math.max(0, way.messages - 1);
    for (Event event : events) {
      Long since = way.missing.remove(event);
      if (since != null) {
        way.pause = enough(context.nanoTime() - since);
      }
    }
    if (way.missing.isEmpty()) {
      alarms.cancel(to);
    }
    send(to, way);
  }

  /** Twice the time that the last answer took, but no longer than clients wait. */
  private long enough(long nanos) {
    long most = Math.min(2 * nanos, config.clientRetry().toNanos());
    return Math.max(config.retry().min().toNanos(), most);
  }

  /** How many have not arrived, counted for each node that is to have them. */
  long missing() {
    return ways.values().stream().mapToLong(way -> way.missing.size()).sum();
  }
}
