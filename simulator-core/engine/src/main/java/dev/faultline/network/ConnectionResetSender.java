package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Sends the refusals and resets that a machine's kernel produces after its process has ended. */
final class ConnectionResetSender {
  private final Network network;
  private final Engine engine;
  private final List<Endpoint> endpoints = new ArrayList<>();

  ConnectionResetSender(Network network, Engine engine) {
    this.network = network;
    this.engine = engine;
  }

  void add(Endpoint endpoint) {
    endpoints.add(endpoint);
  }

  /**
   * Sends a connection reset from an ended process to every node that listens for broken
   * connections, because without TCP the network does not track who is connected. A reset never
   * overtakes the last messages of the process.
   */
  void broadcast(Endpoint closed, long cause) {
    long[] lastArrival = new long[endpoints.size()];
    engine.forEachPending((event, time, sequence) -> {
      if (network.isArrival(event) && Network.origin(event).equals(closed.id())) {
        int to = Network.destination(event).index();
        lastArrival[to] = Math.max(lastArrival[to], time);
        network.deliverAfterSenderExit(event, closed, time);
      }
    });
    for (Endpoint peer : endpoints) {
      if (peer.listens()) {
        long time = Math.max(arrival(closed, peer), lastArrival[peer.index()]);
        Receiver reset = onArrival(closed, peer, event -> peer.disconnected(event, closed.id()));
        network.afterLostMessages(
            closed, peer, time, at -> engine.schedule(at, reset).cause = cause);
      }
    }
  }

  /** Like {@link #broadcast}, but only to the nodes that have sent to a container. */
  void resetSenders(Endpoint closed, ContainerConnectionTracker peers, long cause) {
    for (int index : peers.takeSenders(closed)) {
      Endpoint peer = endpoints.get(index);
      if (peer != closed && peer.listens()) {
        long time = Math.max(arrival(closed, peer), peers.lastArrival(closed));
        send(closed, peer, time, cause, event -> peer.disconnected(event, closed.id()));
      }
    }
  }

  /** Sends a connection refusal to a message's sender, which must not have restarted since. */
  void refuse(Endpoint from, Endpoint to, Object origin, Object message, long cause) {
    if (from.listens()) {
      Addresses ends =
          origin instanceof Addresses given ? given : new Addresses(from.id(), from.id(), to.id());
      send(to, from, arrival(to, from), cause, event -> from.refused(event, ends, message));
    }
  }

  /** Sends a reset instead of a refusal, for a message whose duplicate may have been delivered. */
  void reset(Endpoint from, Endpoint to, long cause) {
    if (from.listens()) {
      send(to, from, arrival(to, from), cause, event -> from.disconnected(event, to.id()));
    }
  }

  private long arrival(Endpoint from, Endpoint to) {
    return engine.now() + network.travelNanos(from, to);
  }

  private void send(
      Endpoint from, Endpoint to, long time, long cause, Consumer<Event> notification) {
    engine.schedule(time, onArrival(from, to, notification)).cause = cause;
  }

  private Receiver onArrival(Endpoint from, Endpoint to, Consumer<Event> notification) {
    int incarnation = to.life();
    return event -> {
      if (to.life() == incarnation && network.carriesReset(from, to)) {
        notification.accept(event);
      }
    };
  }
}
