package dev.faultline.protocols.stream.rpc;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.stream.rpc.StreamMessage.FrameAck;
import dev.faultline.protocols.stream.rpc.StreamMessage.Segment;
import dev.faultline.protocols.stream.rpc.StreamMessage.TaskFrame;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The connections of one node in one attempt. Flink relies on TCP, so they deliver each message
 * once and in order over any simulated network.
 */
public final class AttemptConnections {
  /** The least retransmission timeout of Linux. */
  private static final Duration MIN_TIMEOUT = Duration.ofMillis(200);

  /** The longest time between two transmissions of a lost frame. */
  public static final Duration MAX_TIMEOUT = MIN_TIMEOUT.multipliedBy(8);

  private final Context<StreamMessage> context;
  private final long attempt;
  private final Consumer<TaskMessage> receiver;
  private final NodeIdMap<Connection> connections = new NodeIdMap<>();

  public AttemptConnections(
      Context<StreamMessage> context, long attempt, Consumer<TaskMessage> receiver) {
    this.context = context;
    this.attempt = attempt;
    this.receiver = receiver;
  }

  /** Sends a message. One for this node bypasses the network. */
  public void send(NodeId to, TaskMessage message) {
    if (to.equals(context.self())) {
      context.defer(() -> receiver.accept(message));
    } else {
      connections.computeIfAbsent(to, Connection::new).send(message);
    }
  }

  /** Handles a segment, unless it belongs to another attempt. */
  public void receive(NodeId from, Segment segment) {
    if (segment.attempt() == attempt) {
      Connection connection = connections.computeIfAbsent(from, Connection::new);
      connection.established = true;
      switch (segment) {
        case TaskFrame frame -> connection.receive(frame);
        case FrameAck ack -> connection.acknowledged(ack.next());
      }
    }
  }

  /** Returns whether a peer has sent anything in this attempt. */
  public boolean isEstablished(NodeId peer) {
    Connection connection = connections.get(peer);
    return connection != null && connection.established;
  }

  private final class Connection {
    private final NodeId peer;
    private final Timer retransmission = context.timer("retransmission", this::timedOut);
    private final Deque<TaskFrame> unacknowledged = new ArrayDeque<>();
    private final Map<Long, TaskMessage> outOfOrder = new HashMap<>();
    private boolean established;
    private long nextToSend;
    private long nextToDeliver;
    private long timeoutNanos = MIN_TIMEOUT.toNanos();

    /** The frames before this one were outstanding at the last timeout. */
    private long recoveryPoint;

    Connection(NodeId peer) {
      this.peer = peer;
    }

    void send(TaskMessage message) {
      TaskFrame frame = new TaskFrame(message, attempt, nextToSend++);
      unacknowledged.addLast(frame);
      context.send(peer, frame);
      if (!retransmission.isRunning()) {
        retransmission.restart(timeoutNanos);
      }
    }

    private void timedOut() {
      recoveryPoint = nextToSend;
      timeoutNanos = Math.min(2 * timeoutNanos, MAX_TIMEOUT.toNanos());
      retransmission.restart(timeoutNanos);
      context.send(peer, unacknowledged.getFirst());
    }

    void acknowledged(long next) {
      if (unacknowledged.isEmpty() || next <= unacknowledged.getFirst().sequence()) {
        return;
      }
      while (!unacknowledged.isEmpty() && unacknowledged.getFirst().sequence() < next) {
        unacknowledged.removeFirst();
      }
      timeoutNanos = MIN_TIMEOUT.toNanos();
      if (unacknowledged.isEmpty()) {
        retransmission.cancel();
        return;
      }
      retransmission.restart(timeoutNanos);
      // A partial acknowledgement shows the next gap, which need not wait for another timeout.
      if (next < recoveryPoint) {
        context.send(peer, unacknowledged.getFirst());
      }
    }

    void receive(TaskFrame frame) {
      if (frame.sequence() > nextToDeliver) {
        outOfOrder.put(frame.sequence(), frame.content());
        return;
      }
      TaskMessage next = frame.sequence() == nextToDeliver ? frame.content() : null;
      while (next != null) {
        receiver.accept(next);
        next = outOfOrder.remove(++nextToDeliver);
      }
      context.send(peer, new FrameAck(attempt, nextToDeliver));
    }
  }
}
