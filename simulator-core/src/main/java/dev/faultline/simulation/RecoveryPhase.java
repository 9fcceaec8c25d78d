package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Judges;
import dev.faultline.check.Verdict;
import dev.faultline.node.Machine;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What follows the faults: the system has to show in time that it works, and comes to rest. */
final class RecoveryPhase {

  private final Simulation simulation;
  private final Judges judges;
  private final RecoveryBounds bounds;
  private final List<CheckResult> checks = new ArrayList<>();

  RecoveryPhase(Simulation simulation) {
    this.simulation = simulation;
    this.judges = simulation.judges();
    this.bounds = new RecoveryBounds(simulation);
  }

  /** Ends the faults and goes through it; what was judged on the way. */
  List<CheckResult> run(Workload workload) {
    Recovery recovery = simulation.deployment().recovery(simulation.settings().semantics());
    List<NodeId> core = heal(recovery);
    boolean works =
        recovery.proof() == Recovery.Proof.PROBES
            ? probe(workload, recovery, core)
            : keepLoading(recovery);
    if (works && judges.wantRest()) {
      judgeRest(workload, recovery);
    }
    return checks;
  }

  /** The servers that hear each other now, where only those are healed. */
  private List<NodeId> heal(Recovery recovery) {
    if (simulation.settings().recovery() == Healing.CORE) {
      return simulation.faults().healCore(recovery.core());
    }
    simulation.faults().heal(recovery.core());
    return List.of();
  }

  private boolean probe(Workload workload, Recovery recovery, List<NodeId> core) {
    Optional<Liveness> found = new Probing(simulation, core).judge(workload, recovery);
    found.ifPresent(this::note);
    return found.filter(liveness -> liveness.verdict() == Verdict.PASS).isPresent();
  }

  /** Goodput has to come back; where there was no fault, there is nothing to judge. */
  private boolean keepLoading(Recovery recovery) {
    simulation.cluster().servers().forEach(Machine::hasten);
    Goodput goodput = new Goodput(simulation, recovery);
    Optional<Liveness> found =
        simulation.faults().spans().isEmpty()
            ? Optional.empty()
            : Optional.of(goodput.judge(bounds.forGoodput(recovery), bounds::backlog))
                .filter(liveness -> !simulation.isStopped());
    goodput.drain();
    found.ifPresent(this::note);
    return !simulation.isStopped()
        && !goodput.hasCollapsed()
        && found.stream().noneMatch(liveness -> liveness.verdict() == Verdict.VIOLATION);
  }

  private void note(Liveness found) {
    if (found.verdict() == Verdict.VIOLATION) {
      judges.add(found.asViolation(simulation.engine().now(), simulation.recorder().events()));
    }
    checks.add(found.asCheck());
  }

  /**
   * Lets the system finish what is under way, without faults and clients, and looks what is left.
   */
  private void judgeRest(Workload workload, Recovery recovery) {
    workload.rest();
    simulation.faults().healServers();
    long rest = bounds.forRest(recovery, workload.ledger().begun());
    simulation.runUntil(Duration.ofNanos(simulation.engine().now() + rest));
    if (!simulation.isStopped()) {

      judges.atRest(
          simulation.engine().now(),
          simulation.recorder().events(),
          Overload.remarkAtRest(simulation));
    }
  }
}
