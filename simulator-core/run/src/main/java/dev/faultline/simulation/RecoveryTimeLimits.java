package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Computes the time limits of the recovery phase in virtual nanoseconds: the limits that the
 * protocol declares, plus allowances for backlogs, slow clocks and the like.
 */
record RecoveryTimeLimits(Simulation simulation) {
  /** The cap on the time allowed to drain a backlog; repeated slowdowns make backlogs unbounded. */
  private static final long MAX_BACKLOG = Duration.ofDays(1000).toNanos();

  /** The cap on a time limit; valid settings can exceed the 292 years that virtual time holds. */
  private static final Duration MAX_BOUND = Duration.ofDays(100 * 365);

  /** Multiplies the time to drain a backlog, because queued requests cause further messages. */
  private static final int BACKLOG_FACTOR = 3;

  /**
   * Caps the backlog that the wait for quiescence allows for, as a multiple of the run's time so
   * far. A healthy server needs no longer than that for the work that arrived in this time.
   */
  private static final int MAX_BACKLOG_RATIO = 10;

  /**
   * Returns the probe deadline: the declared bound plus allowances for catch-up, clients that take
   * turns, slow clocks, open operations up to their timeout, in-flight messages on ordered links,
   * and the servers' backlog.
   */
  long forProbes(Recovery recovery, long operations) {
    Optional<WorkloadSettings> load = simulation.settings().workload();
    Duration turns = recovery.turn().multipliedBy(simulation.sessions());
    long nanos =
        nanos(recovery.bound().plus(recovery.catchUp().multipliedBy(operations)).plus(turns));
    long open = load.map(settings -> settings.timeout().toNanos()).orElse(0L);
    long orderedInFlightNanos = orderedInFlightNanos();
    // Servers with a service time must also process the messages that accumulated meanwhile.
    long accumulated = simulation.settings().service().isPresent() ? orderedInFlightNanos : 0;
    return onSlowClock(nanos)
        + open
        + orderedInFlightNanos
        + accumulated
        + BACKLOG_FACTOR * backlog();
  }

  /**
   * Returns the time limit for goodput to recover. Unless the limit is strict, it allows for an
   * open operation that blocks its client until its timeout.
   */
  long forGoodput(Recovery recovery) {
    long open = simulation.settings().workload().orElseThrow().timeout().toNanos();
    return recovery.proof() == Recovery.Proof.GOODPUT
        ? recovery.bound().toNanos()
        : onSlowClock(recovery.bound().toNanos()) + open + orderedInFlightNanos();
  }

  /** Returns the time allowed for quiescence; in-flight messages add to it, as they start work. */
  long forQuiescence(Recovery recovery, long operations) {
    long nanos = nanos(recovery.rest().plus(recovery.catchUp().multipliedBy(operations)));
    long now = simulation.engine().now();
    long last =
        simulation.inFlight().stream().mapToLong(InFlightMessage::arrives).max().orElse(now);
    if (simulation.network().isTcp()) {
      last = Math.max(last, simulation.network().lastArrivalInOrder());
    }
    // The run waits for all of this time, and one slowdown fault can leave a backlog of days.
    return onSlowClock(nanos)
        + Math.max(0, last - now)
        + BACKLOG_FACTOR * Math.min(backlog(), MAX_BACKLOG_RATIO * now);
  }

  /** Returns the longest server backlog, including in-flight messages that a fault delayed. */
  long backlog() {
    Map<NodeId, Long> arriving =
        simulation.settings().service().isEmpty()
            ? Map.of()
            : simulation.inFlight().stream()
                .collect(
                    Collectors.toMap(
                        InFlightMessage::to,
                        flight -> 1L,
                        Long::sum,
                        simulation.network()::inTransit));
    long longest =
        simulation.cluster().servers().stream()
            .mapToLong(server -> server.backlogNanos(arriving.getOrDefault(server.id(), 0L)))
            .max()
            .orElse(0);
    return Math.min(longest, MAX_BACKLOG);
  }

  long onSlowClock(long nanos) {
    double slowest = 1 - simulation.settings().clock().drift().partsPerBillion() / 1e9;
    return Math.min((long) (nanos / Math.max(slowest, 0.1)), MAX_BOUND.toNanos());
  }

  private static long nanos(Duration bound) {
    return (bound.compareTo(MAX_BOUND) < 0 ? bound : MAX_BOUND).toNanos();
  }

  /** Returns the time until the last in-flight message on an ordered link arrives. */
  private long orderedInFlightNanos() {
    return Math.max(0, simulation.network().lastArrivalInOrder() - simulation.engine().now());
  }
}
