package dev.faultline.protocols.stream.taskmanager;

import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.rpc.StreamElement;
import dev.faultline.protocols.stream.rpc.StreamElement.StreamRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.IntConsumer;

/** The receiving end of a channel. It returns a credit for each buffer that the task has read. */
final class InputChannel {
  private final int buffers;
  private final IntConsumer announceCredit;
  private final Deque<StreamElement> queue = new ArrayDeque<>();

  /** For each occupied buffer, the value of {@link #polled} at which it becomes free. */
  private final Deque<Long> bufferEnds = new ArrayDeque<>();

  private long polled;
  private int unannounced;

  InputChannel(int buffers, IntConsumer announceCredit) {
    this.buffers = buffers;
    this.announceCredit = announceCredit;
  }

  /** Adds a record from an unaligned checkpoint, which used no credit. */
  void restore(Event event) {
    queue.addLast(new StreamRecord(event));
  }

  void receive(List<StreamElement> buffer) {
    if (senderCredit() == 0) {
      throw new IllegalStateException(
          "a network buffer arrived on an input channel that had granted its sender no flow-control credit");
    }
    queue.addAll(buffer);
    bufferEnds.addLast(polled + queue.size());
    announceIfNeeded();
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  StreamElement take() {
    polled++;
    if (!bufferEnds.isEmpty() && bufferEnds.getFirst() == polled) {
      bufferEnds.removeFirst();
      unannounced++;
      announceIfNeeded();
    }
    return queue.removeFirst();
  }

  List<Event> queuedEvents() {
    return StreamElement.events(queue);
  }

  private int senderCredit() {
    return buffers - bufferEnds.size() - unannounced;
  }

  /** Credits are announced in batches while the sender has plenty. */
  private void announceIfNeeded() {
    if (unannounced > 0 && senderCredit() <= buffers / 2) {
      announceCredit.accept(unannounced);
      unannounced = 0;
    }
  }
}
