package dev.faultline.recording;

import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a {@link Recording}. Messages are kept as objects and formatted on demand, because
 * formatting all of them takes longer than the run itself.
 */
public sealed interface Happening {
  /** Formats this entry as a trace entry. */
  TraceEntry entry();

  /** Calls {@code toString}, which is user code and must not break the trace if it throws. */
  private static String text(Object content) {
    try {
      return String.valueOf(content);
    } catch (RuntimeException thrown) {
      return content.getClass().getSimpleName() + ", whose text threw " + thrown;
    }
  }

  /**
   * A numbered event of the run, such as a message arriving, a timer firing or a fault beginning.
   *
   * @param peer the sender of a message, or the node that a fault hits
   * @param type the message's class, the timer's name or the fault's key
   * @param content the message or operation, if it has one
   * @param cause the event that caused it; 0 for the scenario itself
   * @param message the number of the message that arrived; 0 for none
   */
  record Step(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      String type,
      @Nullable Object content,
      long cause,
      long message)
      implements Happening {
    /** Returns whether a fault began or ended, in which case {@link #node} is not a real node. */
    public boolean isFault() {
      return kind == EventKind.FAULT || kind == EventKind.FAULT_END;
    }

    /** Returns the message or operation as text, or an empty string if there is none. */
    public String text() {
      return content == null ? "" : Happening.text(content);
    }

    @Override
    public TraceEntry entry() {
      return new TraceEntry.Handled(
          event, time, kind, node, Optional.ofNullable(peer), type, text(), cause, message);
    }
  }

  /** A message that was sent. */
  record Sending(
      long event, long time, NodeId from, NodeId to, String type, Object content, long message)
      implements Happening {
    @Override
    public TraceEntry entry() {
      return new TraceEntry.Sent(event, time, from, to, type, Happening.text(content), message);
    }
  }

  /** A reported fact or a dropped message. */
  record Told(TraceEntry entry) implements Happening {}
}
