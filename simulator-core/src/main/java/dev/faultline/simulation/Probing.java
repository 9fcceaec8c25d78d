package dev.faultline.simulation;

import dev.faultline.check.Standstill;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Recovery in a calm: the faults are over, the load has ended, and every client has to complete a
 * write.
 */
final class Probing {
  /** Leaders that change in so many stretches of time in a row never settle. */
  private static final int LOOKS = 3;

  /** Clocks that differ by more can make a follower lose patience with a good leader. */
  private static final long STEADY_PPB = 50_000_000;

  /** Fewer clients are never a crowd. */
  private static final int FEW_CLIENTS = 50;

  /** More always are: they all write to one key. */
  private static final int MANY_CLIENTS = 1000;

  /**
   * Where one message of each keeps a server busy for longer, clients lose patience and ask again.
   */
  private static final long CROWDED_NANOS = Duration.ofMillis(20).toNanos();

  /** Of all 64-bit numbers, which are the quantiles of a distribution, three quarters are below. */
  private static final long UPPER_QUARTILE = 3L << 62;

  /** Of a crowd, so many probe at once; each such wave has the whole bound. */
  private static final int WAVE = 4;

  private final Simulation simulation;
  private final RecoveryBounds bounds;

  /** The servers that heard each other when the faults ended, where only those were healed. */
  private final List<NodeId> core;

  Probing(Simulation simulation, List<NodeId> core) {
    this.simulation = simulation;
    this.bounds = new RecoveryBounds(simulation);
    this.core = core;
  }

  /** Goes on until all have, or should have; empty where the run was stopped before. */
  Optional<Liveness> judge(Workload workload, Recovery recovery) {
    long bound = bounds.forProbes(recovery, workload.ledger().begun());
    LastStretch last = probe(workload, recovery, bound);
    return simulation.isStopped()
        ? Optional.empty()
        : Optional.of(judgeProgress(workload, bound, recovery, last));
  }

  private LastStretch probe(Workload workload, Recovery recovery, long bound) {
    int clients = simulation.settings().workload().orElseThrow().clients();
    int wave = isCrowd(clients) ? WAVE : clients;
    RecoveryEnvironment.of(simulation, recovery).begin(simulation);
    workload.rest();
    LastStretch last = probeWave(workload, bound, 0, wave);
    for (int first = wave; first < clients && !workload.awaitsProgress(); first += wave) {
      last = probeWave(workload, bound, first, wave);
    }
    return last;
  }

  /**
   * Do probes also fail in a new system that has had neither faults nor load? That tells a
   * configuration that cannot work from a failed recovery, whatever the protocol.
   */
  private boolean failsWithoutFaults(Recovery recovery, long bound) {
    if (!simulation.settings().semantics().isAtLeast(Semantics.V3)) {
      return false;
    }
    Simulation fresh = simulation.withoutFaults();
    Workload workload = Objects.requireNonNull(fresh.workload());
    new Probing(fresh, List.of()).probe(workload, recovery, bound);
    return !fresh.isStopped() && workload.awaitsProgress();
  }

  /** Would so many probes at once be an overload of the run's own making? */
  private boolean isCrowd(int clients) {
    long each = simulation.settings().service().map(time -> time.sample(UPPER_QUARTILE)).orElse(0L);
    return clients > MANY_CLIENTS || (clients > FEW_CLIENTS && each > CROWDED_NANOS / clients);
  }

  private LastStretch probeWave(Workload workload, long bound, int first, int clients) {
    long begin = simulation.engine().now();
    workload.probe(bound + 1, first, clients);
    awaitProgress(workload, begin + bound / 2, () -> {});
    LastStretch last =
        new LastStretch(simulation, core.isEmpty() ? simulation.settings().servers() : core);
    awaitProgress(workload, begin + bound, last::look);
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

  /** Did the clients show that the system works? */
  private Liveness judgeProgress(
      Workload workload, long bound, Recovery recovery, LastStretch last) {
    List<NodeId> stuck = workload.withoutProgress();
    if (!workload.hasProgressed() && stuck.isEmpty()) {
      return new Liveness(Verdict.UNDECIDED, "no client is up to show progress");
    }
    if (!stuck.isEmpty()) {
      Standstill standstill = last.standstill();
      String words = standstill.inWords();
      return new Liveness(
          Verdict.VIOLATION,
          "no write of "
              + names(stuck)
              + " succeeded within "
              + Durations.format(bound)
              + ended()
              + Overload.remark(simulation, Overload.backlog(simulation))
              + (words.isEmpty() ? "" : ": " + words)
              + (failsWithoutFaults(recovery, bound) ? Violation.WITHOUT_FAULTS : ""),
          Optional.of(standstill));
    }
    String progress = "progress " + Durations.format(sinceHeal()) + ended();
    Optional<String> unrest =
        core.isEmpty() ? Optional.empty() : recovery.settling().flatMap(this::unrest);
    return unrest
        .map(why -> new Liveness(Verdict.VIOLATION, why, Optional.of(Standstill.UNREST)))
        .orElse(new Liveness(Verdict.PASS, progress));
  }

  /**
   * Lets leaders settle, and then looks on, as long again each time, until none takes over from
   * another. One that was slow for once may lose its place, so a single change is no violation.
   */
  private Optional<String> unrest(Duration settling) {
    if (simulation.settings().clock().drift().partsPerBillion() > STEADY_PPB) {
      return Optional.empty();
    }
    long pause = bounds.onSlowClock(settling.toNanos());
    simulation.runTo(simulation.engine().now() + pause);
    for (int look = 0; look < LOOKS; look++) {
      long settled = simulation.faults().leaderships();
      simulation.runTo(simulation.engine().now() + pause);
      if (simulation.faults().leaderships() == settled || simulation.isStopped()) {
        return Optional.empty();
      }
    }
    return Optional.of("leaders still changed " + Durations.format(sinceHeal()) + ended());
  }

  private String ended() {
    return core.isEmpty()
        ? " after the faults ended"
        : " after the faults ended for " + names(core);
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(", "));
  }

  private long sinceHeal() {
    return simulation.engine().now() - simulation.settings().duration().toNanos();
  }
}
