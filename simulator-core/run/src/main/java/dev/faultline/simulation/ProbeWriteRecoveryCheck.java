package dev.faultline.simulation;

import dev.faultline.check.StalledSystemState;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.random.RandomValues;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks recovery without load: after the faults, every client must complete a probe write. */
final class ProbeWriteRecoveryCheck {
  /** Leadership is unstable if the leader changes in this many consecutive settling periods. */
  private static final int UNSTABLE_PERIODS = 3;

  /** The highest drift at which leader stability is checked; more can depose healthy leaders. */
  private static final long MAX_DRIFT_PPB = 50_000_000;

  /** With at most this many clients, all send their probe writes at the same time. */
  private static final int FEW_CLIENTS = 50;

  /** With more clients than this, probes always go in waves, because they all write to one key. */
  private static final int MANY_CLIENTS = 1000;

  /**
   * The longest time that a server may need for one message from every client. Beyond it clients
   * would time out and retry, so they probe a few at a time.
   */
  private static final long CONGESTION_NANOS = Duration.ofMillis(20).toNanos();

  /** The number of clients that probe together in a wave; each wave gets the whole time limit. */
  private static final int WAVE = 4;

  /** A message names at most this many clients. */
  private static final int MAX_NAMED = 5;

  private final Simulation simulation;
  private final RecoveryTimeLimits bounds;

  /** The healed quorum under {@link HealingPolicy#CORE}; otherwise empty. */
  private final List<NodeId> core;

  ProbeWriteRecoveryCheck(Simulation simulation, List<NodeId> core) {
    this.simulation = simulation;
    this.bounds = new RecoveryTimeLimits(simulation);
    this.core = core;
  }

  /** Runs until all probes succeed or time is up; returns empty if the run was stopped first. */
  Optional<LivenessResult> check(Workload workload, Recovery recovery) {
    long bound = bounds.forProbes(recovery, workload.ledger().begun());
    StallObserver last = probe(workload, recovery, bound);
    return simulation.isStopped()
        ? Optional.empty()
        : Optional.of(checkProgress(workload, bound, recovery, last));
  }

  private StallObserver probe(Workload workload, Recovery recovery, long bound) {
    int clients = simulation.settings().workload().orElseThrow().clients();
    int wave = needsWaves(clients) ? WAVE : clients;
    RecoveryPhaseLatencies.of(simulation, recovery).begin(simulation);
    workload.rest();
    StallObserver last = probeWave(workload, bound, 0, wave);
    for (int first = wave; first < clients && !workload.awaitsProgress(); first += wave) {
      last = probeWave(workload, bound, first, wave);
    }
    return last;
  }

  /** Returns whether probes fail even without faults and load, as they do with bad settings. */
  private boolean failsWithoutFaults(Recovery recovery, long bound) {
    Simulation fresh = simulation.faultFree().start();
    Workload workload = Objects.requireNonNull(fresh.workload());
    new ProbeWriteRecoveryCheck(fresh, List.of()).probe(workload, recovery, bound);
    return !fresh.isStopped() && workload.awaitsProgress();
  }

  /** Returns whether this many simultaneous probes would themselves overload the system. */
  private boolean needsWaves(int clients) {
    long each =
        simulation
            .settings()
            .service()
            .map(time -> time.sample(RandomValues.atQuantile(0.75)))
            .orElse(0L);
    return clients > MANY_CLIENTS || (clients > FEW_CLIENTS && each > CONGESTION_NANOS / clients);
  }

  private StallObserver probeWave(Workload workload, long bound, int first, int clients) {
    long begin = simulation.engine().now();
    workload.probe(bound + 1, first, clients);
    awaitProgress(workload, begin + bound / 2, () -> {});
    StallObserver last =
        new StallObserver(simulation, core.isEmpty() ? simulation.settings().servers() : core);
    awaitProgress(workload, begin + bound, last::observe);
    return last;
  }

  private void awaitProgress(Workload workload, long until, Runnable beforeEach) {
    while (workload.awaitsProgress()
        && !simulation.isStopped()
        && simulation.engine().nextTime() <= until) {
      beforeEach.run();
      simulation.step();
    }
  }

  private LivenessResult checkProgress(
      Workload workload, long bound, Recovery recovery, StallObserver last) {
    List<NodeId> stalled = workload.withoutProgress();
    if (!workload.hasProgressed() && stalled.isEmpty()) {
      return new LivenessResult(
          Verdict.UNDECIDED, "no client is running, so progress cannot be checked");
    }
    if (!stalled.isEmpty()) {
      StalledSystemState standstill = last.standstill();
      String words = standstill.describe();
      ViolationMessage message =
          ViolationMessage.withSignature(
              "no %s of %s succeeded within %s%s",
              "no %1$s of %5$s succeeded within %3$s%4$s",
              workload
                  .stalledCustomOperation()
                  .map(name -> "operation '" + name + "'")
                  .orElse(hasLongOperations() ? "operation" : "write"),
              names(stalled),
              time(bound),
              afterFaults(),
              AbbreviatedLists.inLine(stalled, MAX_NAMED, NodeId::name));
      return LivenessResult.violated(
          OverloadDiagnosis.addTo(message, simulation, OverloadDiagnosis.backlog(simulation))
              .withDetails(words.isEmpty() ? "" : ": " + words)
              .withDetails(failsWithoutFaults(recovery, bound) ? Violation.WITHOUT_FAULTS : ""),
          Optional.of(standstill));
    }
    String progress = "progress " + time(sinceHeal()) + afterFaults();
    Optional<String> leaderChurn =
        core.isEmpty() ? Optional.empty() : recovery.settling().flatMap(this::leaderChurn);
    return leaderChurn
        .map(why ->
            LivenessResult.violated(
                ViolationMessage.of("%s", why), Optional.of(StalledSystemState.UNREST)))
        .orElse(new LivenessResult(Verdict.PASS, progress));
  }

  private boolean hasLongOperations() {
    String service = simulation.settings().workload().orElseThrow().service();
    return DefaultTimeout.isLongRunning(
        GuardedDeployment.service(service, simulation.deployment()));
  }

  /**
   * Describes the leader churn if leaders keep changing after the settling time. It waits for that
   * time, then for further periods of the same length until one has no leader change. A single
   * change is no violation, because a briefly slow leader may be replaced.
   */
  private Optional<String> leaderChurn(Duration settling) {
    if (simulation.settings().clock().drift().partsPerBillion() > MAX_DRIFT_PPB) {
      return Optional.empty();
    }
    long pause = bounds.onSlowClock(settling.toNanos());
    simulation.runTo(simulation.engine().now() + pause);
    for (int observe = 0; observe < UNSTABLE_PERIODS; observe++) {
      long settled = simulation.faults().leaderships();
      simulation.runTo(simulation.engine().now() + pause);
      if (simulation.faults().leaderships() == settled || simulation.isStopped()) {
        return Optional.empty();
      }
    }
    return Optional.of("leaders still changed " + time(sinceHeal()) + afterFaults());
  }

  private String afterFaults() {
    return core.isEmpty()
        ? " after the faults ended"
        : " after the faults ended for " + names(core);
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(", "));
  }

  /** Rounds down, because nothing is known about the time after a limit. */
  private static String time(long nanos) {
    return ViolationMessageTimeEditor.abbreviated(Durations.format(nanos));
  }

  private long sinceHeal() {
    return simulation.engine().now() - simulation.settings().duration().toNanos();
  }
}
