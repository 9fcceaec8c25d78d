package dev.faultline.simulation;

import dev.faultline.fault.FaultAction;
import dev.faultline.fault.IdleFault;
import dev.faultline.fault.UntestedFaults;
import dev.faultline.history.Operation;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Adds faults and operations to a run that has begun. Each takes effect at the next nanosecond, and
 * in the same order among other events as if the scenario had listed it. A scenario that lists them
 * therefore has the same fingerprint.
 */
public record Interventions(Simulation simulation) {
  /** Returns the time at which the next intervention takes effect. */
  public Duration nextInstant() {
    return simulation.now().plusNanos(1);
  }

  /** Plans a fault that is anchored at the {@link #nextInstant}. */
  public void begin(FaultAction fault) {
    simulation.faults().plan(List.of(fault));
  }

  /** Plans the end of a fault. */
  public void end(String id) {
    simulation.faults().planEnd(id, nextInstant().toNanos());
  }

  /** Plans an operation for the {@link #nextInstant}. */
  public void invoke(PlannedOperation operation) {
    Objects.requireNonNull(simulation.workload(), "the run has no clients").plan(operation);
  }

  /** Keeps the values of the generated load apart from those of this many earlier operations. */
  public void generateAfter(long operations) {
    Optional.ofNullable(simulation.workload()).ifPresent(load -> load.skipNumbers(operations));
  }

  /** Passes each operation to a listener when it ends. */
  public void onOperationEnd(Consumer<Operation> listener) {
    Optional.ofNullable(simulation.workload()).ifPresent(load -> load.ledger().onEnd(listener));
  }

  /**
   * Runs until a condition holds, which is tested between any two events.
   *
   * @return false if it did not hold up to the deadline, or the run stopped
   */
  public boolean runUntil(BooleanSupplier condition, Duration deadline) {
    while (!condition.getAsBoolean()) {
      if (simulation.engine().nextTime() > deadline.toNanos() || !simulation.step()) {
        simulation.runUntil(deadline);
        return !simulation.isStopped() && condition.getAsBoolean();
      }
    }
    return true;
  }

  public Optional<NodeId> leader() {
    return simulation.cluster().currentLeader();
  }

  public boolean isTcp() {
    return simulation.network().isTcp();
  }

  /** Returns the faults that have had no effect so far. */
  public List<IdleFault> idleFaults() {
    return simulation.faults().idle();
  }

  /** Returns the faults if none has taken place so far. */
  public Optional<UntestedFaults> untestedFaults() {
    return simulation.faults().untested();
  }

  /**
   * Ends the run as a scenario does that lasts until the {@link #nextInstant}, without recovery.
   */
  public RunResult finish() {
    Duration end = nextInstant();
    simulation.runUntil(simulation.now());
    if (!simulation.isStopped()) {
      simulation.engine().advanceTo(end.toNanos());
    }
    return simulation.finish();
  }
}
