package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** What the kernel of a machine sends when its process has ended: refusals and resets. */
final class Resets {
  private final Network network;
  private final Engine engine;
  private final List<Endpoint> endpoints = new ArrayList<>();

  Resets(Network network, Engine engine) {
    this.network = network;
    this.engine = engine;
  }

  void add(Endpoint endpoint) {
    endpoints.add(endpoint);
  }

  /**
   * Tells every listener, because a network without connections does not know who has one. A reset
   * does not overtake the last answers of the process.
   */
  void broadcast(Endpoint closed, long cause) {
    long[] lastArrival = new long[endpoints.size()];
    engine.forEachPending((event, time, sequence) -> {
      if (Engine.receiverOf(event) == network && Network.origin(event).equals(closed.id())) {
        int to = Network.destination(event).index();
        lastArrival[to] = Math.max(lastArrival[to], time);
        network.outliveSender(event, closed, time);
      }
    });
    for (Endpoint peer : endpoints) {
      if (peer.listens()) {
        long time = Math.max(arrival(closed, peer), lastArrival[peer.index()]);
        send(closed, peer, time, cause, event -> peer.disconnected(event, closed.id()));
      }
    }
  }

  /** Returns a message to its sender, which is still the incarnation that sent it. */
  void refuse(Endpoint from, Endpoint to, Object origin, Object message, long cause) {
    if (from.listens()) {
      Addresses ends =
          origin instanceof Addresses given ? given : new Addresses(from.id(), from.id(), to.id());
      send(to, from, arrival(to, from), cause, event -> from.refused(event, ends, message));
    }
  }

  /** Answers a message that has a copy: that one may have been delivered. */
  void reset(Endpoint from, Endpoint to, long cause) {
    if (from.listens()) {
      send(to, from, arrival(to, from), cause, event -> from.disconnected(event, to.id()));
    }
  }

  private long arrival(Endpoint from, Endpoint to) {
    return engine.now() + network.travelNanos(from, to);
  }

  private void send(Endpoint from, Endpoint to, long time, long cause, Consumer<Event> tell) {
    int life = to.life();
    Event notice =
        engine.schedule(
            time,
            event -> {
              if (to.life() == life && network.carriesReset(from, to)) {
                tell.accept(event);
              }
            });
    notice.cause = cause;
  }
}
