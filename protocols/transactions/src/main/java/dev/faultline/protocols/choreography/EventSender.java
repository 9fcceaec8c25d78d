package dev.faultline.protocols.choreography;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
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
 * Sends events to nodes and retransmits them until they are acknowledged. A node that falls behind
 * gets larger batches and a longer timeout, because more messages would keep it from catching up.
 */
final class EventSender {
  /**
   * The limit of unacknowledged messages to one node; further events wait for an acknowledgement.
   */
  private static final int MAX_IN_FLIGHT = 3;

  private final Context<ChoreographyMessage> context;
  private final ChoreographyConfig config;
  private final Function<List<Event>, ChoreographyMessage> wrap;
  private final SortedMap<NodeId, Channel> channels = new TreeMap<>();
  private final TimerQueue<NodeId> timers;

  /**
   * The times of an unacknowledged event.
   *
   * @param since that of its {@link #deliver} call
   * @param sentAt that of its latest transmission, or else {@code since}
   */
  private record Pending(long since, long sentAt) {}

  private final class Channel {
    final SequencedMap<Event, Pending> unacknowledged = new LinkedHashMap<>();

    /** The events for the next message. */
    final SequencedSet<Event> waiting = new LinkedHashSet<>();

    int messages;

    /** The retransmission timeout. */
    long timeoutNanos = config.retry().min().toNanos();
  }

  /**
   * @param name the name of the retransmission timer in traces
   */
  EventSender(
      Context<ChoreographyMessage> context,
      ChoreographyConfig config,
      String name,
      Function<List<Event>, ChoreographyMessage> wrap) {
    this.context = context;
    this.config = config;
    this.wrap = wrap;
    this.timers = new TimerQueue<>(context, name, this::onTimer);
  }

  private Channel channel(NodeId to) {
    return channels.computeIfAbsent(to, each -> new Channel());
  }

  /** Sends events to a node, except those that are already pending. */
  void deliver(NodeId to, Collection<Event> events) {
    Channel channel = channel(to);
    for (Event event : events) {
      long now = context.nanoTime();
      if (channel.unacknowledged.putIfAbsent(event, new Pending(now, now)) == null) {
        channel.waiting.add(event);
      }
    }
    send(to, channel);
  }

  private void send(NodeId to, Channel channel) {
    if (!channel.waiting.isEmpty() && channel.messages < MAX_IN_FLIGHT) {
      context.send(to, wrap.apply(List.copyOf(channel.waiting)));
      for (Event event : channel.waiting) {
        channel.unacknowledged.computeIfPresent(
            event, (any, pending) -> new Pending(pending.since(), context.nanoTime()));
      }
      channel.waiting.clear();
      channel.messages++;
      if (!timers.isSet(to)) {
        timers.set(to, Duration.ofNanos(channel.timeoutNanos));
      }
    }
  }

  /** On a busy channel, the timer outlives the event for which it was set. */
  private void onTimer(NodeId to) {
    Channel channel = channel(to);
    long waited = context.nanoTime() - channel.unacknowledged.firstEntry().getValue().sentAt();
    if (waited >= channel.timeoutNanos) {
      retransmit(to, channel);
    } else {
      timers.set(to, Duration.ofNanos(channel.timeoutNanos - waited));
    }
  }

  private void retransmit(NodeId to, Channel channel) {
    channel.messages = 0;
    channel.waiting.addAll(channel.unacknowledged.keySet());
    channel.timeoutNanos =
        Math.max(
            channel.timeoutNanos,
            Math.min(2 * channel.timeoutNanos, config.retry().max().toNanos()));
    send(to, channel);
  }

  /** Handles an acknowledgement, which may be a duplicate. */
  void acknowledged(NodeId to, Collection<Event> events) {
    Channel channel = channel(to);
    channel.waiting.removeAll(events);
    channel.messages = Math.max(0, channel.messages - 1);
    for (Event event : events) {
      Pending pending = channel.unacknowledged.remove(event);
      if (pending != null) {
        channel.timeoutNanos = timeoutFor(context.nanoTime() - pending.since());
      }
    }
    if (channel.unacknowledged.isEmpty()) {
      timers.cancel(to);
    }
    send(to, channel);
  }

  /**
   * Returns twice the given response time, clamped between the minimum backoff and the client
   * timeout.
   */
  private long timeoutFor(long nanos) {
    long most = Math.min(2 * nanos, config.clientRetry().toNanos());
    return Math.max(config.retry().min().toNanos(), most);
  }

  /** Returns the number of unacknowledged events, summed over all nodes. */
  long unacknowledged() {
    return channels.values().stream().mapToLong(channel -> channel.unacknowledged.size()).sum();
  }
}
