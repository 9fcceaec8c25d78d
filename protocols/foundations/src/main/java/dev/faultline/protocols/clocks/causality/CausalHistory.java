package dev.faultline.protocols.clocks.causality;

import dev.faultline.check.Sighting;
import dev.faultline.figures.MetricUnit;
import dev.faultline.protocols.clocks.ClockFact.Recovered;
import dev.faultline.protocols.clocks.ClockFact.Stamped;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.HandlerStarted;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the happened-before relation of a run. It finds the send of a receipt by following the
 * simulator's causes: from the delivery, through the sync, to the handler that stamped the send.
 */
final class CausalHistory {
  /** Bounds memory: a duplicate of any message may still arrive, so every event is kept. */
  static final int MAX_EVENTS = 1_000_000;

  private final NodeIdMap<Server> byName = new NodeIdMap<>();
  private final List<Server> servers = new ArrayList<>();

  /** By the number of a server's handler: the event that it stamped, or whose sync it completed. */
  private final List<@Nullable CausalEvent> byHandler = new ArrayList<>();

  private final int maxEvents;
  private int stamped;
  private @Nullable CausalEvent delivered;
  private Optional<String> whyIncomplete = Optional.empty();

  private static final class Server {
    final int index;
    final List<CausalEvent> events = new ArrayList<>();

    /** How many of its events are synced or known to another node, and so cannot be rolled back. */
    int stable;

    Server(int index) {
      this.index = index;
    }
  }

  CausalHistory(List<NodeId> names, int maxEvents) {
    this.maxEvents = maxEvents;
    for (NodeId name : names) {
      servers.add(new Server(servers.size()));
      byName.add(name, servers.getLast());
    }
  }

  /** Takes the next fact of the run, and returns the event that it adds, if any. */
  @Nullable CausalEvent on(Fact fact, NodeId node, long time) {
    if (whyIncomplete.isPresent()) {
      return null;
    }
    if (fact instanceof HandlerStarted handler) {
      onHandler(handler);
    } else if (fact instanceof Stamped) {
      return add(new Sighting(fact, node, time, byHandler.size() - 1L));
    } else if (fact instanceof Recovered(int events)) {
      // Stable events stay, so a server that lost one violates the invariants with its next event.
      Server server = Objects.requireNonNull(byName.get(node));
      int size = server.events.size();
      server.events.subList(Math.clamp(events, server.stable, size), size).clear();
    }
    return null;
  }

  private void onHandler(HandlerStarted handler) {
    while (byHandler.size() < handler.event()) {
      byHandler.add(null);
    }
    CausalEvent cause = byHandler.get((int) handler.cause());
    boolean synced = handler.kind() == EventKind.SYNC;
    byHandler.add(synced ? cause : null);
    delivered = handler.kind() == EventKind.MESSAGE ? cause : null;
    if (cause != null && (synced || delivered != null)) {
      markStable(cause);
    }
  }

  private void markStable(CausalEvent event) {
    Server server = servers.get(event.server);
    int position = event.position();
    if (position <= server.events.size() && server.events.get(position - 1).equals(event)) {
      server.stable = Math.max(server.stable, position);
    } else {
      giveUp(
          "the causal order is unknown, because a message arrived whose send event was lost in a crash");
    }
  }

  private @Nullable CausalEvent add(Sighting sighting) {
    if (++stamped > maxEvents) {
      giveUp(
          "the servers stamped more than "
              + MetricUnit.COUNT.format(maxEvents)
              + " events, the most that can be checked");
      return null;
    }
    Server server = Objects.requireNonNull(byName.get(sighting.node()));
    CausalEvent previous = server.events.isEmpty() ? null : server.events.getLast();
    CausalEvent event =
        new CausalEvent(sighting, server.index, servers.size(), previous, delivered);
    server.events.add(event);
    byHandler.set(byHandler.size() - 1, event);
    return event;
  }

  private void giveUp(String reason) {
    whyIncomplete = Optional.of(reason);
    delivered = null;
  }

  /** Returns the send of the message that the current handler got; null if no server sent one. */
  @Nullable CausalEvent delivered() {
    return delivered;
  }

  /** Returns the events that were not rolled back, server by server. */
  Stream<CausalEvent> events() {
    return servers.stream().flatMap(server -> server.events.stream());
  }

  /** Returns the reason, if any, why the rest of the run was ignored. */
  Optional<String> whyIncomplete() {
    return whyIncomplete;
  }
}
