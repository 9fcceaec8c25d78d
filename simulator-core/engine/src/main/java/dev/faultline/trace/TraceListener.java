package dev.faultline.trace;

import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A trace listener: receives a run's events as unformatted objects. It cannot affect the run. */
public interface TraceListener {
  /** The reason passed to {@link #held} for a message that a fault delayed. */
  String DELAYED = "a fault delayed it";

  /** The reason passed to {@link #held} for a message that a clog fault holds back on its link. */
  String CLOGGED = "its link was clogged";

  /** The reason passed to {@link #held} for a message that a TCP retransmission delayed. */
  String RETRANSMITTED = "it or an earlier one was retransmitted";

  /**
   * Called when an event begins, before its handler runs.
   *
   * @param peer the sender of a message, or whom a fault hits
   * @param content the message or operation, if it has one
   * @param cause the event that caused it; 0 for the scenario itself
   * @param message the number of the message that arrived; 0 for none
   */
  void handled(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message);

  /** Called for each fact that a node reported, after its handler has returned. */
  void reported(TraceEntry.Reported fact);

  /**
   * Called when a message is sent.
   *
   * @param type the simple name of its class, or of its content if it is an envelope
   * @param number the sequence number of the message, from 1
   */
  void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number);

  /** Called when a message is dropped. */
  void lost(TraceEntry.Lost message);

  /**
   * Called when a message is held back beyond its scheduled time.
   *
   * @param number the sequence number of the message
   * @param why a short reason
   */
  default void held(long number, long time, String why) {}

  /**
   * Called after a node's handler has returned.
   *
   * @param view builds a snapshot of the node's state, which may cost more than the handler did
   */
  default void acted(long event, NodeId node, Supplier<Optional<Record>> view) {
    view.get().ifPresent(snapshot -> state(event, node, snapshot));
  }

  /** Called for a {@link SilentFact}, which is no part of a trace. */
  default void reportedSilently(long event, long time, NodeId node, Fact fact) {}

  /** Called with a snapshot of a node's state after one of its handlers. */
  default void state(long event, NodeId node, Record view) {}

  /**
   * Called when a node stops.
   *
   * @param unhandled the number of inbox entries that were discarded
   * @param writes the number of disk writes that were lost
   */
  default void stopped(long event, long time, NodeId node, long unhandled, long writes) {}

  /** Called instead if the node stops after that event and before the next, as when it exits. */
  default void stoppedAfter(long event, long time, NodeId node, long unhandled, long writes) {
    stopped(event, time, node, unhandled, writes);
  }

  /** Called when a client starts an operation, which is numbered as in the history. */
  default void began(long event, long operation) {}

  /** Called when an operation ends; {@code event} is 0 if it timed out. */
  default void ended(long event, long operation) {}
}
