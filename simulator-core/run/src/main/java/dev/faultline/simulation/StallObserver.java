package dev.faultline.simulation;

import dev.faultline.check.StalledSystemState;
import dev.faultline.check.StalledSystemState.Lead;
import dev.faultline.history.LeaderSpan;
import dev.faultline.network.NamedMessage;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records leader changes and recurring messages while a system fails to serve its clients. It
 * starts when half of the time limit for recovery has passed, so passing runs rarely pay for it.
 */
final class StallObserver {
  /** With more leader changes than this, leadership counts as unstable. */
  private static final int MAX_STABLE_CHANGES = 1;

  private final Simulation simulation;
  private final List<NodeId> servers;
  private final long begin;
  private final long leaderships;

  /** The first and last arrival time of each message type, in virtual nanoseconds. */
  private final Map<String, Arrivals> arrivals = new TreeMap<>();

  private record Arrivals(long first, long last) {}

  /** Starts observing the servers that should be serving: those not still partitioned or paused. */
  StallObserver(Simulation simulation, List<NodeId> servers) {
    this.simulation = simulation;
    this.servers = servers;
    this.begin = simulation.engine().now();
    this.leaderships = simulation.faults().leaderships();
  }

  /** Records the next event if it is a message between the observed servers. */
  void observe() {
    simulation
        .nextArrival()
        .filter(this::isAmongServers)
        .ifPresent(flight -> {
          String name = NamedMessage.typeNameOf(flight.message());
          Arrivals earlier = arrivals.get(name);
          long first = earlier == null ? flight.arrives() : earlier.first();
          arrivals.put(name, new Arrivals(first, flight.arrives()));
        });
  }

  private boolean isAmongServers(InFlightMessage flight) {
    return servers.contains(flight.from()) && servers.contains(flight.to());
  }

  /** Summarizes what was observed so far. */
  StalledSystemState standstill() {
    long now = simulation.engine().now();
    long middle = begin + (now - begin) / 2;
    List<String> recurring = new ArrayList<>();
    arrivals.forEach((name, times) -> {
      if (times.first() <= middle && times.last() > middle) {
        recurring.add(name);
      }
    });
    List<LeaderSpan> spans = simulation.faults().leaders(now);
    List<NodeId> leaders =
        spans.stream()
            .filter(span -> span.to() == now)
            .map(LeaderSpan::node)
            .filter(servers::contains)
            .distinct()
            .toList();
    Lead lead = lead(spans, leaders);
    return new StalledSystemState(lead, lead == Lead.STEADY ? leaders : List.of(), recurring);
  }

  private Lead lead(List<LeaderSpan> spans, List<NodeId> leaders) {
    long all = simulation.faults().leaderships();
    if (all - leaderships > MAX_STABLE_CHANGES) {
      return Lead.CHANGING;
    }
    if (spans.isEmpty()) {
      return all == 0 ? Lead.NEVER : Lead.MANY;
    }
    return leaders.isEmpty() ? Lead.LOST : Lead.STEADY;
  }
}
