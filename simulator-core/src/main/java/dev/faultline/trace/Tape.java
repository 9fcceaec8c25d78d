package dev.faultline.trace;

import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Sees what happens in a run while it happens, as objects that nobody has turned into text yet.
 * Nothing it does changes the run.
 */
@API(status = API.Status.STABLE)
public interface Tape {
  /** Why a message was held that a fault made late. */
  String DELAYED = "a fault delayed it";

  /** Why a message was held that did not get through a clogged link. */
  String CLOGGED = "its link was clogged";

  /** Why a message was held that TCP sent again, or that waited behind such a one. */
  String RETRANSMITTED = "it or an earlier one was retransmitted";

  /**
   * An event begins; its handler runs next.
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

  /** A node reported a fact; its handler has returned. */
  void reported(TraceEntry.Reported fact);

  /**
   * A message was sent.
   *
   * @param type the name of its class, or of what it carries for another protocol
   * @param number its number, from 1
   */
  void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number);

  /** A message reached nobody. */
  void lost(TraceEntry.Lost message);

  /**
   * A message that is due has to wait.
   *
   * @param number of the message
   * @param why what keeps it, in a few words
   */
  default void held(long number, long time, String why) {}

  /**
   * A handler of a node has returned.
   *
   * @param view makes the node's picture of itself, which may cost more than the handler did
   */
  default void acted(long event, NodeId node, Supplier<Optional<Record>> view) {
    view.get().ifPresent(picture -> state(event, node, picture));
  }

  /** A node's picture of itself after one of its handlers. */
  default void state(long event, NodeId node, Record view) {}

  /**
   * A node stopped.
   *
   * @param unhandled how much waited for it that nobody will handle
   * @param writes how many writes to its disk did not survive
   */
  default void stopped(long event, long time, NodeId node, long unhandled, long writes) {}

  /** A client begins an operation in an event; the operation's number is that of the history. */
  default void began(long event, long operation) {}

  /** An operation is over: in an event, or, with 0, because its time was up. */
  default void ended(long event, long operation) {}
}
