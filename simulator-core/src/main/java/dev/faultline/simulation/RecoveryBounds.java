package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How long a system gets to recover, in virtual nanoseconds: what it promises, and what the run
 * adds.
 */
record RecoveryBounds(Simulation simulation) {
  /** No backlog counts for more: servers that were slowed down again and again may have any. */
  private static final long LONGEST_BACKLOG = Duration.ofDays(1000).toNanos();

  /** Valid settings can multiply to more than the 292 years that virtual time has. */
  private static final Duration LONGEST_BOUND = Duration.ofDays(100 * 365);

  /** What waits at a server leads to answers, and these to requests, which take their time too. */
  private static final int ROUNDS = 3;

  /** A healthy server needs at most so many times as long for its work as that took to arrive. */
  private static final int OVERLOAD = 10;

  /**
   * What was measured extends the bound: operations to catch up with, clients that wait for each
   * other, clocks that run slow, what is still open and may last as long as its time limit, what is
   * on its way over a connection and may not be overtaken, and what waits at a busy server.
   */
  long forProbes(Recovery recovery, long operations) {
    Optional<WorkloadSettings> load = simulation.settings().workload();
    Duration turns = recovery.turn().multipliedBy(simulation.sessions());
    long nanos =
        nanos(recovery.bound().plus(recovery.catchUp().multipliedBy(operations)).plus(turns));
    long open = load.map(settings -> settings.timeout().toNanos()).orElse(0L);
    long onItsWay = onItsWay();
    // Servers that take time to serve have as much to do as came together meanwhile.
    long gathered = simulation.settings().service().isPresent() ? onItsWay : 0;
    return onSlowClock(nanos) + open + onItsWay + gathered + ROUNDS * backlog();
  }

  /** What is open when the faults end may hold its client up until its time limit. */
  long forGoodput(Recovery recovery) {
    long open = simulation.settings().workload().orElseThrow().timeout().toNanos();
    return recovery.proof() == Recovery.Proof.GOODPUT
        ? recovery.bound().toNanos()
        : onSlowClock(recovery.bound().toNanos()) + open + onItsWay();
  }

  /** What was measured extends it like the bound; what is on its way may begin something new. */
  long forRest(Recovery recovery, long operations) {
    long nanos = nanos(recovery.rest().plus(recovery.catchUp().multipliedBy(operations)));
    long now = simulation.engine().now();
    long last = simulation.inFlight().stream().mapToLong(Flight::arrives).max().orElse(now);
    if (simulation.settings().network().tcp().isPresent()) {
      last = Math.max(last, simulation.network().lastArrivalInOrder());
    }
    // All of this time is waited for, and one fault that slowed a server can make a backlog of
    // days.
    return onSlowClock(nanos)
        + Math.max(0, last - now)
        + ROUNDS * Math.min(backlog(), OVERLOAD * now);
  }

  /** What is on its way to a busy server has to be served too: a fault may have held much back. */
  long backlog() {
    Map<NodeId, Long> arriving =
        simulation.settings().service().isEmpty()
            ? Map.of()
            : simulation.inFlight().stream()
                .collect(
                    Collectors.toMap(
                        Flight::to, flight -> 1L, Long::sum, simulation.network()::inTransit));
    long longest =
        simulation.cluster().servers().stream()
            .mapToLong(server -> server.backlogNanos(arriving.getOrDefault(server.id(), 0L)))
            .max()
            .orElse(0);
    return Math.min(longest, LONGEST_BACKLOG);
  }

  long onSlowClock(long nanos) {
    double slowest = 1 - simulation.settings().clock().drift().partsPerBillion() / 1e9;
    return Math.min((long) (nanos / Math.max(slowest, 0.1)), LONGEST_BOUND.toNanos());
  }

  private static long nanos(Duration bound) {
    return (bound.compareTo(LONGEST_BOUND) < 0 ? bound : LONGEST_BOUND).toNanos();
  }

  /** How long messages are still on their way that nothing may overtake. */
  private long onItsWay() {
    return Math.max(0, simulation.network().lastArrivalInOrder() - simulation.engine().now());
  }
}
