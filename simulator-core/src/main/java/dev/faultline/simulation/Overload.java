package dev.faultline.simulation;

import dev.faultline.check.Violation;
import dev.faultline.node.Machine;
import dev.faultline.values.Durations;
import dev.faultline.values.Semantics;
import java.util.Comparator;
import java.util.Optional;

/** Finds out whether overload is the reason why a system has not recovered. */
final class Overload {
  /** A healthy server may have a queue that is shorter, or served sooner, at any moment. */
  private static final int LEAST_WAITING = 10;

  private static final long LEAST_NANOS = 100_000_000;

  private static final long MILLISECOND = 1_000_000;

  private Overload() {}

  /** The server with the longest backlog now, in words; empty where none has a backlog. */
  static Optional<String> backlog(Simulation simulation) {
    return simulation.cluster().servers().stream()
        .filter(server -> server.waiting() >= LEAST_WAITING)
        .filter(server -> server.backlogNanos(0) >= LEAST_NANOS)
        .max(Comparator.comparingLong(server -> server.backlogNanos(0)))
        .map(Overload::describe);
  }

  private static String describe(Machine<?> server) {
    long nanos = server.backlogNanos(0);
    return server.id()
        + " has a backlog of "
        + server.waiting()
        + " requests, or "
        + Durations.format(nanos - nanos % MILLISECOND)
        + " of work";
  }

  /** What follows the message of a violation, given the evidence of overload; empty without any. */
  static String remark(Simulation simulation, Optional<String> evidence) {
    return simulation.settings().semantics().isAtLeast(Semantics.V2)
        ? evidence.map(words -> Violation.OVERLOADED + words).orElse("")
        : "";
  }

  /**
   * What follows a violation at rest: a server with a backlog may just not have got to its work.
   */
  static String remarkAtRest(Simulation simulation) {
    return simulation.settings().semantics().isAtLeast(Semantics.V4)
        ? backlog(simulation)
            .map(words -> "; overload kept the system from coming to rest: " + words)
            .orElse("")
        : "";
  }
}
