package dev.faultline.campaign.shrink;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.StartCondition;
import dev.faultline.simulation.Options;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.trace.TraceEntry.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The events, facts and messages of one run, collected for shrinking. */
final class RunTrace implements Consumer<TraceEntry> {
  private final List<Handled> events = new ArrayList<>();
  private final List<Reported> facts = new ArrayList<>();
  private final List<Message> messages = new ArrayList<>();

  /** The sent messages by their numbers. Never iterated. */
  private final Map<Long, Message> byNumber = new HashMap<>();

  /** A message and its delivery times, in virtual nanoseconds. */
  static final class Message {
    private final Sent sent;
    private final List<Long> arrivals = new ArrayList<>();

    private long deliveryEvent;

    /** What a fault can tell messages apart by. */
    record Key(NodeId from, NodeId to, String type, long sent) {}

    Message(Sent sent) {
      this.sent = sent;
    }

    Key key() {
      return new Key(from(), to(), type(), time());
    }

    /** Returns the id of the last event that delivered the message; 0 if it was lost. */
    long deliveryEvent() {
      return deliveryEvent;
    }

    NodeId from() {
      return sent.from();
    }

    NodeId to() {
      return sent.to();
    }

    String type() {
      return sent.type();
    }

    long time() {
      return sent.time();
    }

    /** Returns the latency; {@code Long.MAX_VALUE} if the message was lost or sent to self. */
    long latency() {
      return arrivals.isEmpty() || from().equals(to())
          ? Long.MAX_VALUE
          : arrivals.getFirst() - time();
    }

    /** Returns the delivery times: none, one, or two for a duplicated message. */
    List<Long> arrivals() {
      return List.copyOf(arrivals);
    }

    /** Returns a fault that drops, duplicates or delays this message. */
    FaultAction fault(String id, Effect.Fate fate) {
      Effect effect =
          new Effect.MessageFault(
              fate, LinkEnd.of(from()), LinkEnd.of(to()), Optional.of(type()), 1);
      return new FaultAction(
          id, new StartCondition.At(Duration.ofNanos(time())), Optional.empty(), effect);
    }
  }

  private RunTrace() {}

  /** Runs an already tested scenario again, and collects its events, facts and messages. */
  static RunTrace of(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    RunTrace trace = new RunTrace();
    runner.run(sample.scenario(), Options.DEFAULT.tracing(trace));
    return trace;
  }

  @Override
  public void accept(TraceEntry entry) {
    switch (entry) {
      case Handled handled -> handle(handled);
      case Reported reported -> facts.add(reported);
      case Sent sent -> send(sent);
      case Lost lost -> {} // A lost message simply has no arrival.
    }
  }

  private void send(Sent entry) {
    Message message = new Message(entry);
    messages.add(message);
    byNumber.put(entry.message(), message);
  }

  private void handle(Handled event) {
    events.add(event);
    if (event.kind() == EventKind.MESSAGE) {
      Message message = byNumber.get(event.message());
      if (message != null) {
        message.arrivals.add(event.time());
        message.deliveryEvent = event.id();
      }
    }
  }

  List<Handled> events() {
    return events;
  }

  List<Reported> facts() {
    return facts;
  }

  /** The messages, in the order of sending. */
  List<Message> messages() {
    return messages;
  }
}
