package dev.faultline.debugger;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.LinkEnd;
import dev.faultline.random.Distribution;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * All messages that one node sent to another at one instant, with their arrival times. A fault
 * selects messages only by sender, receiver, type and send time, so changing one message must
 * account for the rest of its batch.
 *
 * @param at virtual nanoseconds
 * @param messages in the order of sending
 * @param expedited whether any of them is delivered earlier than the link would deliver it
 */
record MessageBatch(NodeId from, NodeId to, long at, List<Message> messages, boolean expedited) {
  /**
   * One message of the batch.
   *
   * @param number the message number in traces
   * @param type the simple name of its class
   * @param arrives virtual nanoseconds; empty for one that is lost
   */
  record Message(long number, String type, OptionalLong arrives) {}

  MessageBatch {
    messages = List.copyOf(messages);
  }

  /**
   * Builds a batch from the trace.
   *
   * @param steps everything that happened at this moment
   * @param arrivals the arrival times of the messages in flight, by number
   */
  static MessageBatch of(
      NodeId from, NodeId to, long at, List<DebuggerStep> steps, Map<Long, Long> arrivals) {
    List<Message> messages = new ArrayList<>();
    Set<Long> lost = new HashSet<>();
    for (DebuggerStep step : steps) {
      step.all(Lost.class).forEach(entry -> lost.add(entry.message()));
    }
    for (DebuggerStep step : steps) {
      for (Sent sent : step.all(Sent.class)) {
        if (sent.time() == at && sent.from().equals(from) && sent.to().equals(to)) {
          OptionalLong arrives =
              lost.contains(sent.message())
                  ? OptionalLong.empty()
                  : OptionalLong.of(arrivals.getOrDefault(sent.message(), at));
          messages.add(new Message(sent.message(), sent.type(), arrives));
        }
      }
    }
    return new MessageBatch(from, to, at, messages, false);
  }

  /** Returns whether the other batch has the same sender, receiver and send time. */
  boolean isSame(MessageBatch other) {
    return from.equals(other.from) && to.equals(other.to) && at == other.at;
  }

  /** Returns a copy in which one message is dropped. */
  MessageBatch dropping(long number) {
    return with(number, OptionalLong.empty(), expedited);
  }

  /** Returns a copy in which one message arrives earlier. */
  MessageBatch deliveringAt(long number, long arrival) {
    return with(number, OptionalLong.of(arrival), true);
  }

  /** Returns a copy whose {@code expedited} flag is taken from an earlier version of this batch. */
  MessageBatch expeditedLike(MessageBatch earlier) {
    return new MessageBatch(from, to, at, messages, earlier.expedited);
  }

  private MessageBatch with(long number, OptionalLong arrival, boolean faster) {
    List<Message> others =
        messages.stream()
            .map(each -> each.number() == number ? new Message(number, each.type(), arrival) : each)
            .toList();
    return new MessageBatch(from, to, at, others, faster);
  }

  /** Returns the faults that make each message arrive or be lost as this batch specifies. */
  List<Effect> effects() {
    List<Effect> effects = new ArrayList<>();
    if (expedited) {
      effects.add(fixedLatency(Duration.ofNanos(fastest() - at)));
    }
    for (int i = 0; i < messages.size(); i++) {
      String type = messages.get(i).type();
      // Faults match messages of a type in order, so the earlier ones need a fault too.
      if (messages.stream()
          .skip(i)
          .anyMatch(each -> each.type().equals(type) && needsFault(each))) {
        effects.add(fault(messages.get(i)));
      }
    }
    return effects;
  }

  private boolean needsFault(Message message) {
    return message.arrives().isEmpty() || lateness(message) > 0;
  }

  private long lateness(Message message) {
    return expedited ? message.arrives().orElse(at) - fastest() : 0;
  }

  private long fastest() {
    return messages.stream().flatMapToLong(each -> each.arrives().stream()).min().orElse(at);
  }

  private Effect fault(Message message) {
    Fate fate =
        message.arrives().isEmpty()
            ? new Fate.Drop()
            : new Fate.Delay(Duration.ofNanos(lateness(message)));
    return new Effect.MessageFault(
        fate, LinkEnd.of(from), LinkEnd.of(to), Optional.of(message.type()), 1);
  }

  private Effect fixedLatency(Duration latency) {
    return new Effect.Noise(
        LinkEnd.of(from),
        LinkEnd.of(to),
        Optional.of(new Distribution.Constant(latency)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
