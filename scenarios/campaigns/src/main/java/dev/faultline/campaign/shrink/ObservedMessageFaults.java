package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.RunTrace.Message;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Derives the faults that make a reliable network treat each message as a noisy one did. */
final class ObservedMessageFaults {
  /** Takes up one message, so that the next fault hits the next one. */
  private static final Fate PLACEHOLDER = new Fate.Delay(Duration.ofNanos(1));

  private final List<Message> messages;
  private final long lowestLatency;

  /** The arrival times of messages that waited for a paused node. Never iterated. */
  private final Map<Message, Long> queued = new HashMap<>();

  ObservedMessageFaults(ScenarioWithResult sample, RunTrace trace) {
    long end = sample.scenario().duration().toNanos();
    // The recovery phase has its own network, and no faults.
    this.messages =
        trace.messages().stream()
            .filter(message -> message.time() < end && !message.from().equals(message.to()))
            .toList();
    this.lowestLatency = messages.stream().mapToLong(Message::latency).min().orElse(0);
    for (FaultSpan span : sample.result().faults()) {
      if (span.kind() == FaultKind.PAUSE) {
        span.nodes().forEach(node -> estimateArrivals(span, node, trace));
      }
    }
  }

  /**
   * The trace has only the time at which a paused node handles a message. This chooses arrival
   * times that keep the order of its queue: as early as possible before its last expired timer, and
   * as late as possible after it.
   */
  private void estimateArrivals(FaultSpan pause, NodeId node, RunTrace trace) {
    List<Message> queue =
        messages.stream()
            .filter(message -> message.to().equals(node) && message.arrivals().contains(pause.to()))
            .sorted(Comparator.comparingLong(Message::deliveryEvent))
            .toList();
    long lastTimer =
        trace.events().stream()
            .filter(event -> event.time() == pause.to() && event.node().equals(node))
            .filter(event -> event.kind() == EventKind.TIMER)
            .mapToLong(Handled::id)
            .max()
            .orElse(Long.MAX_VALUE);
    long arrival = pause.from();
    for (int i = 0; i < queue.size(); i++) {
      Message message = queue.get(i);
      arrival =
          message.deliveryEvent() < lastTimer
              ? Math.max(arrival + 1, message.time() + lowestLatency)
              : pause.to() - queue.size() + i;
      queued.put(message, arrival);
    }
  }

  /** Returns the latency of the fastest message, in nanoseconds. */
  long lowestLatency() {
    return lowestLatency;
  }

  /**
   * Returns a fault for each message that was lost, duplicated, or later than the given latency by
   * more than the threshold, both in nanoseconds.
   */
  List<FaultAction> faults(long latency, long threshold) {
    List<FaultAction> faults = new ArrayList<>();
    Set<Message.Key> withLaterFault = new HashSet<>();
    for (Message message : messages.reversed()) {
      Optional<Fate> fate = fate(message, latency, threshold);
      // A fault hits the first of the messages that are sent together.
      if (fate.isPresent() || withLaterFault.contains(message.key())) {
        withLaterFault.add(message.key());
        faults.add(message.fault("message-" + faults.size(), fate.orElse(PLACEHOLDER)));
      }
    }
    return faults.reversed();
  }

  private Optional<Fate> fate(Message message, long latency, long threshold) {
    List<Long> arrivals = message.arrivals();
    if (arrivals.isEmpty()) {
      return Optional.of(new Fate.Drop());
    }
    if (arrivals.size() > 1) {
      return Optional.of(new Fate.Duplicate(Duration.ofNanos(arrivals.get(1) - arrivals.get(0))));
    }
    long late = queued.getOrDefault(message, arrivals.getFirst()) - message.time() - latency;
    return late > threshold
        ? Optional.of(new Fate.Delay(Duration.ofNanos(late)))
        : Optional.empty();
  }
}
