package dev.faultline.trace;

import dev.faultline.values.NodeId;
import java.util.Optional;

/** A line of a trace. Times are virtual nanoseconds. */
public sealed interface TraceEntry {
  /** Returns the virtual time of the entry. */
  long time();

  /**
   * A numbered event of the run, such as a message arriving, a timer firing or a fault beginning.
   *
   * @param id its number, from 1
   * @param peer the sender of a message
   * @param type the message's class, the timer's name or the fault's id
   * @param content the message or operation, as text
   * @param cause the event that caused it; 0 for the scenario itself
   * @param message the number of the message that arrived; 0 for none
   */
  record Handled(
      long id,
      long time,
      EventKind kind,
      NodeId node,
      Optional<NodeId> peer,
      String type,
      String content,
      long cause,
      long message)
      implements TraceEntry {}

  /** A fact that a node reported in an event. */
  record Reported(long event, long time, NodeId node, Fact fact) implements TraceEntry {}

  /**
   * A message that was dropped.
   *
   * @param event the event that sent it, or after which it arrived
   * @param why {@code lost}, {@code cut}, {@code down}, {@code corrupt}
   * @param message the number that it was sent under
   */
  record Lost(long event, long time, NodeId from, NodeId to, String type, String why, long message)
      implements TraceEntry {}

  /**
   * A message that was sent.
   *
   * @param message its sequence number, from 1; the entries for its delivery or loss repeat it
   */
  record Sent(
      long event, long time, NodeId from, NodeId to, String type, String content, long message)
      implements TraceEntry {}
}
