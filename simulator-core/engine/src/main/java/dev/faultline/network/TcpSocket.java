package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import dev.faultline.trace.TraceListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection. It holds the messages that it has sent and the other end has not yet
 * received. Only the first of them is in the event queue, so no message overtakes it (head-of-line
 * blocking).
 */
final class TcpSocket implements Receiver {
  /** Linux's {@code TCP_RTO_MIN}, which is added to the round trip in a retransmission timeout. */
  static final long MIN_RTO = 200_000_000;

  /** Linux's {@code TCP_RTO_MAX}. */
  private static final long MAX_RTO = 120_000_000_000L;

  private static final int UNBOUND = -1;

  /**
   * A message in transit; a null message is the FIN that closes the connection.
   *
   * @param arrival the arrival time if nothing delays it, in virtual nanoseconds
   * @param isLost whether its first transmission is lost
   */
  record Segment(
      @Nullable Object message,
      Object origin,
      long number,
      long cause,
      long sent,
      long arrival,
      boolean isLost,
      byte state) {}

  private final TcpConnections connections;
  private final Network network;
  private final Engine engine;
  private final Endpoint local;
  private final TcpSocket peer;
  private final Deque<Segment> unreceived = new ArrayDeque<>();

  /** The delayed segments that a new connection has overtaken. Each rejoins the queue when due. */
  private final List<Segment> overtaken = new ArrayList<>(0);

  /** The incarnation that owns this socket; unset at the accepting end until a message arrives. */
  private int incarnation = UNBOUND;

  /** Whether the process has ended, and the kernel is only sending the remaining segments. */
  private boolean isClosing;

  /** Whether the connection is broken, which this end's node may not have been notified of yet. */
  private boolean isBroken;

  private boolean isNotified;
  private @Nullable Event next;

  /** The retransmission timeout; 0 unless the first segment is waiting for a retransmission. */
  private long rto;

  /** When a retransmission last succeeded; it also repaired the loss of all earlier segments. */
  private long repairedUpTo = -1;

  /** Creates the initiating end of a new connection. */
  TcpSocket(TcpConnections connections, Endpoint local, Endpoint remote) {
    this.connections = connections;
    this.network = connections.network();
    this.engine = connections.engine();
    this.local = local;
    this.peer = new TcpSocket(this, remote);
  }

  private TcpSocket(TcpSocket peer, Endpoint local) {
    this.connections = peer.connections;
    this.network = peer.network;
    this.engine = peer.engine;
    this.local = local;
    this.peer = peer;
  }

  Endpoint local() {
    return local;
  }

  TcpSocket peer() {
    return peer;
  }

  void bind() {
    incarnation = local.life();
  }

  /** Returns whether the current incarnation considers this connection open. */
  boolean isInUse() {
    return incarnation == local.life() && !isNotified;
  }

  /**
   * Returns whether this connection is open but has not reached the peer yet, so that the peer can
   * use it instead of opening its own (TCP simultaneous open).
   */
  boolean isConnecting() {
    return isInUse() && !isBroken && peer.incarnation == UNBOUND;
  }

  void send(Segment segment) {
    Object message = segment.message();
    boolean isParallel = message != null && Envelope.open(message) instanceof ParallelHandshake;

    if (isParallel || message instanceof Handshake) {
      retransmitNow();
      peer.retransmitNow();
      if (isParallel) {
        overtakeDelayed(segment.arrival());
        peer.overtakeDelayed(segment.arrival());
      }
    }
    enqueue(segment);
  }

  /** Sets aside the segments that would hold up a new connection for longer than jitter does. */
  private void overtakeDelayed(long handshakeArrival) {
    long limit = handshakeArrival + MIN_RTO;
    if (next == null || isClosing || rto > 0 || unreceived.element().arrival() <= limit) {
      return;
    }
    Engine.defuse(next);
    next = null;
    List<Segment> delayed = List.copyOf(unreceived);
    unreceived.clear();
    overtaken.addAll(delayed);
    engine.schedule(delayed.getFirst().arrival(), due -> requeue(delayed));
  }

  private void requeue(List<Segment> delayed) {
    for (Segment segment : delayed) {
      overtaken.remove(segment);
      enqueue(segment);
    }
  }

  private void enqueue(Segment segment) {
    unreceived.add(segment);
    if (isBroken) {
      discard();
    } else if (next == null) {
      schedule(segment.arrival());
    } else if (rto > 0) {
      network.held(segment.number(), TraceListener.RETRANSMITTED);
    }
  }

  /** Closes this end because its process ended. The peer gets the remaining data, then a FIN. */
  void close(long cause) {
    isClosing = true;
    long arrival = engine.now() + network.travelNanos(local, peer.local);
    send(new Segment(null, local.id(), 0, cause, engine.now(), arrival, false, Network.INTACT));
  }

  /** Attempts to deliver the first segment, on its first transmission or a retransmission. */
  @Override
  public void fire(Event event) {
    next = null;
    Segment first = unreceived.element();
    boolean hasPower = local.isUp() || local.isRefusing();
    if (incarnation != local.life() && !(isClosing && hasPower)) {
      discard();
    } else if (!getsThrough(first)) {
      backOff(first);
    } else {
      if (rto > 0) {
        repairedUpTo = engine.now();
        rto = 0;
      }
      arrive(first, event);
    }
  }

  /** Returns whether a segment is not lost, the link works both ways, and the peer has power. */
  private boolean getsThrough(Segment first) {
    boolean isLost =
        rto > 0
            ? network.losesRetransmission(local, peer.local)
            : first.isLost() && first.sent() > repairedUpTo;
    return !isLost
        && network.areConnected(local, peer.local)
        && (peer.local.isUp() || peer.local.isRefusing());
  }

  private void backOff(Segment first) {
    long deadline = first.sent() + connections.userTimeoutNanos();
    if (engine.now() >= deadline) {
      abort(engine.now(), first.cause());
      peer.abort(engine.now(), first.cause());
      return;
    }
    if (rto == 0) {
      unreceived.forEach(segment -> network.held(segment.number(), TraceListener.RETRANSMITTED));
      rto = MIN_RTO + 2 * network.travelNanos(local, peer.local);
    } else {
      rto = Math.min(2 * rto, MAX_RTO);
    }
    schedule(Math.min(deadline, engine.now() + rto));
  }

  /** Retransmits without waiting for the back-off, which may have grown to minutes. */
  void retransmitNow() {
    if (next != null && rto > 0) {
      Engine.defuse(next);
      rto = MIN_RTO / 2;
      schedule(engine.now());
    }
  }

  private void arrive(Segment first, Event event) {
    Object message = first.message();
    if (message == null) {
      unreceived.remove();
      peer.abort(engine.now(), first.cause());
    } else if (peer.incarnation != UNBOUND && !peer.isInUse()) {
      // If a FIN is in flight, it reports the disconnect after the peer's last messages.
      unreceived.remove();
      network.lost(local.id(), peer.local.id(), message, "disconnected", first.number());
      if (!peer.isClosing || peer.unreceived.isEmpty()) {
        abort(engine.now() + network.travelNanos(peer.local, local), first.cause());
      }
    } else if (!peer.local.isUp()) {
      unreceived.remove();
      network.lost(local.id(), peer.local.id(), message, "refused", first.number());
      if (isInUse()) {
        network.resets().refuse(local, peer.local, first.origin(), message, first.cause());
      }
    } else if (peer.incarnation == UNBOUND && isClosing && connections.inUse(peer).isPresent()) {
      discard(); // A dead process must not break a connection that may be newer.
    } else if (peer.incarnation != UNBOUND || connections.accept(peer, first.cause())) {
      unreceived.remove();
      scheduleFirst();
      deliver(first, event);
      return;
    }
    scheduleFirst();
  }

  private void deliver(Segment segment, Event event) {
    event.subject = segment.message();
    event.origin = segment.origin();
    event.originKey = local.key();
    event.destination = peer.local;
    event.cause = segment.cause();
    event.number = segment.number();
    event.code = segment.state();
    network.delivery().deliver(event, peer.local);
  }

  /** Breaks this end now, and notifies its node at the given time. */
  void abort(long time, long cause) {
    isBroken = true;
    discard();
    engine.schedule(time, this::notifyDisconnected).cause = cause;
  }

  private void notifyDisconnected(Event event) {
    if (isInUse()) {
      isNotified = true;
      if (local.listens()) {
        local.disconnected(event, peer.local.id());
      }
    }
  }

  private void discard() {
    for (Segment segment : unreceived) {
      Object message = segment.message();
      if (message != null) {
        network.lost(local.id(), peer.local.id(), message, "disconnected", segment.number());
      }
    }
    unreceived.clear();
    rto = 0;
    if (next != null) {
      Engine.defuse(next);
      next = null;
    }
  }

  private void scheduleFirst() {
    if (!unreceived.isEmpty()) {
      schedule(unreceived.element().arrival());
    }
  }

  private void schedule(long time) {
    next = engine.schedule(Math.max(engine.now(), time), this);
  }

  int inTransit() {
    return unreceived.size() + overtaken.size();
  }

  /** Returns the latest scheduled arrival of a segment in transit, or 0 if there is none. */
  long lastArrival() {
    return Stream.concat(unreceived.stream(), overtaken.stream())
        .mapToLong(Segment::arrival)
        .max()
        .orElse(0);
  }
}
