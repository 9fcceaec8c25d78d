package dev.faultline.simulation;

import dev.faultline.check.ViolationMessage;
import dev.faultline.node.Machine;
import dev.faultline.values.Durations;
import java.util.Comparator;
import java.util.Optional;

/** Finds out whether overload is the reason why a system has not recovered. */
final class OverloadDiagnosis {
  /** A queue that is shorter, or holds less work than {@link #MIN_NANOS}, is not a backlog. */
  private static final int MIN_WAITING = 10;

  private static final long MIN_NANOS = 100_000_000;

  private static final long MILLISECOND = 1_000_000;

  private OverloadDiagnosis() {}

  /** Describes the server or container with the longest backlog; empty if none has one. */
  static Optional<String> backlog(Simulation simulation) {
    return simulation.cluster().servers().stream()
        .filter(server -> server.waiting() >= MIN_WAITING)
        .filter(server -> server.backlogNanos(0) >= MIN_NANOS)
        .max(Comparator.comparingLong(server -> server.backlogNanos(0)))
        .map(OverloadDiagnosis::describe)
        .or(() -> containerBacklog(simulation));
  }

  private static Optional<String> containerBacklog(Simulation simulation) {
    return simulation.cluster().servers().stream()
        .flatMap(host -> host.containerCpus().entrySet().stream())
        .filter(each -> each.getValue().excessJobs() >= MIN_WAITING)
        .filter(each -> each.getValue().backlogNanos() >= MIN_NANOS)
        .max(Comparator.comparingLong(each -> each.getValue().backlogNanos()))
        .map(each ->
            each.getValue().excessJobs() + " requests wait for the CPU of " + each.getKey());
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

  /** Adds the evidence of overload, if there is any, to a violation's message. */
  static ViolationMessage addTo(
      ViolationMessage message, Simulation simulation, Optional<String> evidence) {
    return evidence.map(message::withOverload).orElse(message);
  }

  /** Returns a suffix for a violation at quiescence that a server's backlog may explain. */
  static String suffixAtQuiescence(Simulation simulation) {
    return backlog(simulation)
        .map(words -> "; overload kept the system from coming to rest: " + words)
        .orElse("");
  }
}
