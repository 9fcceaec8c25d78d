package dev.faultline.simulation;

import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.FaultObservations;
import dev.faultline.random.Choices;
import dev.faultline.servicelevel.Reruns;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.workload.Ledger;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.Workload;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Starts runs of the same seed without checks, and without some or all of its faults, to compare a
 * run with. It does not refer to that run, so that a result can keep it.
 */
final class FaultFreeRuns {
  /** A run may have stopped at the very loss of a write, which other timing delays a little. */
  private static final long LOSS_MARGIN_NANOS = 1_000_000_000;

  private final Deployment<?> deployment;
  private final RunSettings settings;
  private final Optional<Choices> choices;
  private @Nullable Simulation latest;
  private BooleanSupplier cancelled = () -> false;
  private @Nullable Simulation headStart;
  private long steps;

  FaultFreeRuns(Deployment<?> deployment, RunSettings settings, Optional<Choices> choices) {
    this.deployment = deployment;
    this.settings = settings;
    this.choices = choices;
  }

  /** Returns a new run at time 0. */
  Simulation start() {
    return start(settings, List.of(), Retention.SUMMARY);
  }

  private Simulation start(RunSettings inputs, List<FaultAction> faults, Retention history) {
    Options unchecked = Options.DEFAULT.checking(Optional.of(List.of()), List.of());
    Simulation run =
        new Simulation(
            deployment,
            inputs.withFaults(faults, List.of()).with(history).withWarmUp(Duration.ZERO),
            choices.map(unchecked::choosing).orElse(unchecked),
            () -> steps++);
    return adopt(run);
  }

  private Simulation adopt(Simulation run) {
    latest = run;
    run.cancelWhen(cancelled);
    return run;
  }

  /** Returns a new run for {@link #reruns}, at time 0. */
  Simulation startBaseline() {
    return startWith(List.of());
  }

  private Simulation startWith(List<FaultAction> faults) {
    return start(
        replaysClosedLoop() ? settings.generatingLoad() : settings, faults, Retention.SUMMARY);
  }

  /** Makes {@link #reruns} continue a baseline that has not passed its time. */
  void continueFrom(Simulation baseline) {
    headStart = baseline;
  }

  /** Returns the reruns of a run that ended at a time, and had these faults. */
  Reruns reruns(long time, List<FaultAction> recording, List<FaultSpan> spans) {
    return new Reruns() {
      @Override
      public ServiceLevels withoutFaults() {
        Simulation begun = headStart;
        headStart = null;
        return serviceLevels(begun == null ? startBaseline() : adopt(begun), time);
      }

      // Only the start-up is simulated, since a campaign seldom needs the rest.
      @Override
      public FirstService firstServiceWithoutFaults(long limit) {
        try {
          Simulation run = startBaseline();
          RunMetrics metrics = run.metrics();
          run.runWhile(() -> run.engine().now() < Math.min(limit, metrics.firstSuccess()));
          long scheduled = metrics.ledger().scheduledCount();
          run.runWhile(() -> run.engine().now() < limit && metrics.endedEarly() < scheduled);
          return run.isStopped()
              ? FirstService.UNKNOWN
              : new FirstService(Math.min(limit, metrics.firstSuccess()), run.engine().now());
        } finally {
          release();
        }
      }

      @Override
      public Optional<ServiceLevels> withFaultsBefore(FaultSpan fault, ServiceLevels baseline) {
        Simulation run = startWith(before(fault, recording, spans));
        run.metrics().use(() -> baseline);
        return Optional.of(serviceLevels(run, time));
      }

      @Override
      public OptionalLong writesLostWithFaultsBefore(FaultSpan fault) {
        return writesLost(startWith(before(fault, recording, spans)), time);
      }
    };
  }

  private static List<FaultAction> before(
      FaultSpan fault, List<FaultAction> recording, List<FaultSpan> spans) {
    Set<String> earlier =
        spans.stream()
            .sorted(Comparator.comparingLong(FaultSpan::from))
            .takeWhile(span -> !span.id().equals(fault.id()))
            .map(FaultSpan::id)
            .collect(Collectors.toSet());
    return recording.stream().filter(action -> earlier.contains(action.id())).toList();
  }

  /** Simulates all phases, or only until shortly after a time in the fault phase. */
  private OptionalLong writesLost(Simulation run, long time) {
    try {
      long duration = settings.duration().toNanos();
      boolean isWhole = time >= duration;
      if (!isWhole) {
        run.runTo(Math.min(time + LOSS_MARGIN_NANOS, duration - 1));
      }
      RunResult result = isWhole ? run.run() : run.finish();
      return result.readings().symptoms().writesLost().stream()
          .mapToLong(FaultObservations.Counts::total)
          .findAny();
    } finally {
      release();
    }
  }

  /** Simulates the fault phase, or its part before a time, and returns what its clients saw. */
  private ServiceLevels serviceLevels(Simulation run, long time) {
    long end = Math.min(time, settings.duration().toNanos());
    try {
      run.runTo(end - 1);
      if (!run.isStopped()) {
        run.engine().advanceTo(end);
      }
      Workload workload = run.workload();
      if (workload != null) {
        if (end == settings.duration().toNanos() && settings.recovery() != HealingPolicy.NONE) {
          drain(run, workload, time);
        }
        workload.end();
      }
      return run.metrics().serviceLevels(end, run.faults().spans());
    } finally {
      release();
    }
  }

  /**
   * The faults shaped the recorded operations of a closed loop, so its baseline generates its own.
   * Operations that were written by hand or shrunk do not begin as the generated ones do.
   */
  private boolean replaysClosedLoop() {
    List<PlannedOperation> recorded = settings.operations();
    if (!settings.replayed()
        || recorded.isEmpty()
        || settings.workload().filter(WorkloadSettings::isClosedLoop).isEmpty()) {
      return false;
    }
    Simulation run = start(settings.generatingLoad(), List.of(), Retention.FULL);
    run.runTo(recorded.getFirst().at().toNanos());
    List<PlannedOperation> generated = Objects.requireNonNull(run.workload()).recording();
    release();
    return !generated.isEmpty() && Set.copyOf(recorded).containsAll(generated);
  }

  /**
   * Lets operations end as a recovery phase does, at most until a time; cutting them off would
   * count them as lost.
   */
  private void drain(Simulation run, Workload workload, long limit) {
    workload.endFaultPhase(run.metrics().faultPhaseEnd(run.cluster(), run.faults()));
    Ledger ledger = workload.ledger();
    Recovery recovery = deployment.recovery();
    if (!run.faults().spans().isEmpty()) {
      run.faults().heal(recovery.core());
    }
    if (recovery.proof() == Recovery.Proof.PROBES) {
      workload.rest();
      long dropped = ledger.owed() - workload.openOperations();
      run.runWhile(() -> ledger.owed() > dropped && run.engine().now() < limit);
    } else {
      workload.goOn(workload.clientsUp());
      PostFaultLoad.drain(run, limit);
    }
  }

  /** Returns the run that was started last, unless it has been released. */
  Optional<Simulation> latest() {
    return Optional.ofNullable(latest);
  }

  /** Returns a number that grows while one of the runs advances. Any thread may call it. */
  long progress() {
    Simulation run = latest;
    return steps + (run == null ? 0 : run.progress());
  }

  /** Cancels the current run and all later ones once the condition holds. */
  void cancelWhen(BooleanSupplier condition) {
    cancelled = condition;
    latest().ifPresent(run -> run.cancelWhen(condition));
  }

  void release() {
    Simulation run = latest;
    if (run != null) {
      steps += run.progress();
      latest = null;
      run.releaseNodes();
    }
  }
}
