package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.Ordinals;
import dev.faultline.random.RecordCorruptor;
import dev.faultline.trace.TraceListener;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeIdMap;
import java.util.Optional;

/** Handles the arrival of messages: checks cuts, clogs and crashes, and applies corruption. */
final class MessageDelivery implements Receiver {
  private final Network network;
  private final Engine engine;
  private final Choices choices;
  private final Ordinals ordinals;
  private final NodeIdMap<Endpoint> directory;
  private final BlockedLinks blocked;
  private final SendQueues queues;
  private final boolean hasChecksums;
  private final boolean anyFifo;
  private boolean isUnobstructed;

  MessageDelivery(
      Network network,
      Engine engine,
      Choices choices,
      Ordinals ordinals,
      NetworkSettings settings,
      NodeIdMap<Endpoint> directory,
      BlockedLinks blocked,
      SendQueues queues) {
    this.network = network;
    this.engine = engine;
    this.choices = choices;
    this.ordinals = ordinals;
    this.directory = directory;
    this.blocked = blocked;
    this.queues = queues;
    this.hasChecksums = settings.checksums();
    this.anyFifo = Network.hasFifoLink(settings);
  }

  /** Recomputes the flag that lets arrivals skip all checks, as they usually can. */
  void obstructionsChanged() {
    isUnobstructed = blocked.isEmpty() && !anyFifo && !queues.hasUnsent();
  }

  /** Delivers, holds or drops a message at its arrival time. */
  @Override
  public void fire(Event event) {
    Endpoint to = Network.destination(event);
    if (!isUnobstructed && intercept(event, to)) {
      return;
    }
    if (to.isUp() || to.startOnDemand(event.cause)) {
      deliver(event, to);
    } else if (to.isRefusing()) {
      refuse(event, to);
    } else {
      undelivered(event, "down");
    }
  }

  void deliver(Event event, Endpoint to) {
    if (event.code != Network.CORRUPT || corruptOrDrop(event, to)) {
      to.arrive(event);
    }
  }

  /** Unlike a refusal by a machine without a process, it never breaks a connection. */
  void answerInKernel(Event event, Endpoint to) {
    undelivered(event, "refused");
    Endpoint from = directory.get(Network.origin(event));
    if (from != null && event.origin != null && event.subject instanceof HandshakeMessage request) {
      network.resets().refuse(from, to, event.origin, request.accepted(), event.cause);
    }
  }

  private void refuse(Event event, Endpoint to) {
    undelivered(event, "refused");
    Endpoint from = directory.get(Network.origin(event));
    Object origin = event.origin;
    Object message = event.subject;
    if (from == null || origin == null || message == null || event.code == Network.CORRUPT) {
      return;
    }
    if (message instanceof ConnectionlessMessage datagram) {
      if (datagram.reportsRefusal() && event.life == from.life()) {
        network.resets().refuse(from, to, origin, message, event.cause);
      }
      return;
    }
    // On a FIFO link, messages of earlier incarnations are already dropped or NEVER_REFUSED.
    if (event.life == from.life() || network.route(from, to).link().fifo) {
      if (event.code == Network.NEVER_REFUSED) {
        network.resets().reset(from, to, event.cause);
      } else {
        network.resets().refuse(from, to, origin, message, event.cause);
      }
    }
  }

  /** Drops or holds a message that cannot be delivered, and returns whether it did. */
  private boolean intercept(Event event, Endpoint to) {
    Endpoint from = directory.get(Network.origin(event));
    if (from == null || from == to || network.isHostAndContainer(from, to)) {
      return false;
    }
    if (queues.isUnsent(event.number)) {
      undelivered(event, "unsent");
      return true;
    }
    if (blocked.isCut(from, to)) {
      undelivered(event, "cut");
      return true;
    }
    boolean isFifo = anyFifo && network.route(from, to).link().fifo;
    if (blocked.hold(event, from, to, isFifo)) {
      network.held(event.number, TraceListener.CLOGGED);
      return true;
    }
    if (isFifo && event.life != Network.incarnationSum(from, to)) {
      undelivered(event, "disconnected");
      return true;
    }
    return false;
  }

  /** Corrupts a message, or drops it if checksums are on. Returns whether to deliver it. */
  private boolean corruptOrDrop(Event event, Endpoint to) {
    Object message = event.subject;
    Optional<Object> altered = Optional.empty();
    if (message instanceof CorruptibleMessage frame) {
      altered = Optional.of(frame.corrupted());
    } else if (!hasChecksums && message != null) {
      long who = Hash.combine(event.originKey, to.key()) ^ Decision.CORRUPTION.key();
      long now = engine.now();
      long bits = choices.bits(Decision.CORRUPTION, who, now, ordinals.next(who, now));
      altered = RecordCorruptor.alter(message, bits);
    }
    if (altered.isEmpty()) {
      undelivered(event, "corrupt");
      return false;
    }
    event.subject = altered.get();
    return true;
  }

  private void undelivered(Event event, String why) {
    if (event.subject != null) {
      network.lost(
          Network.origin(event), Network.destination(event).id(), event.subject, why, event.number);
    }
  }
}
