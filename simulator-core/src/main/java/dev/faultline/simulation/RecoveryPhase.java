package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Judges;
import dev.faultline.check.Standstill;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.network.BurstLoss;
import dev.faultline.network.Noise;
import dev.faultline.node.Machine;
import dev.faultline.random.Sampler;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.Workload;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What follows the faults: the system has to show in time that it works, and comes to rest. */
final class RecoveryPhase {
  /** No backlog counts for more: servers that were slowed down again and again may have any. */
  private static final long LONGEST_BACKLOG = Duration.ofDays(1000).toNanos();

  /** Leaders that change in so many stretches of time in a row never settle. */
  private static final int LOOKS = 3;

  static final String LIVENESS = "liveness";

  /** Clocks that differ by more can make a follower lose patience with a good leader. */
  private static final long STEADY_PPB = 50_000_000;

  /** What waits at a server leads to answers, and these to requests, which take their time too. */
  private static final int ROUNDS = 3;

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
  private final Judges judges;
  private final List<CheckResult> checks = new ArrayList<>();

  /** The servers that heard each other when the faults ended, where only those were healed. */
  private List<NodeId> core = List.of();

  RecoveryPhase(Simulation simulation) {
    this.simulation = simulation;
    this.judges = simulation.judges();
  }

  /** Ends the faults and goes through it; what was judged on the way. */
  List<CheckResult> run(Workload workload) {
    Recovery recovery = simulation.deployment().recovery();
    heal(recovery);
    boolean works =
        recovery.proof() == Recovery.Proof.PROBES
            ? probe(workload, recovery)
            : keepLoading(recovery);
    if (works && judges.wantRest()) {
      judgeRest(workload, recovery);
    }
    return checks;
  }

  /** Goodput has to come back; where there was no fault, there is nothing to judge. */
  private boolean keepLoading(Recovery recovery) {
    simulation.cluster().servers().forEach(Machine::hasten);
    Goodput goodput = new Goodput(simulation, recovery);
    Optional<CheckResult> found =
        simulation.faults().spans().isEmpty()
            ? Optional.empty()
            : Optional.of(goodput.judge(goodputBound(recovery), this::backlog))
                .filter(check -> !simulation.isStopped());
    goodput.drain();
    found.ifPresent(check -> {
      if (check.verdict() == Verdict.VIOLATION) {
        blame(check.why().orElseThrow(), Optional.empty());
      } else {
        checks.add(check);
      }
    });
    return !simulation.isStopped()
        && found.stream().noneMatch(check -> check.verdict() == Verdict.VIOLATION);
  }

  /** What is open when the faults end may hold its client up until its time limit. */
  private long goodputBound(Recovery recovery) {
    long open = simulation.settings().workload().orElseThrow().timeout().toNanos();
    return recovery.proof() == Recovery.Proof.GOODPUT
        ? recovery.bound().toNanos()
        : onSlowClock(recovery.bound().toNanos()) + open + onItsWay();
  }

  /** How long messages are still on their way that nothing may overtake. */
  private long onItsWay() {
    return Math.max(0, simulation.network().lastArrivalInOrder() - simulation.engine().now());
  }

  /** Every client has to complete a write, in a calm. */
  private boolean probe(Workload workload, Recovery recovery) {
    int clients = simulation.settings().workload().orElseThrow().clients();
    int wave = isCrowd(clients) ? WAVE : clients;
    long bound = bound(recovery, workload.ledger().begun());
    simulation.network().addNoise(calm(recovery));
    Sampler syncs = recovery.sync().sampler();
    for (Machine<?> machine : simulation.cluster().servers()) {
      machine.disk().syncsTake(syncs);
      machine.hasten();
    }
    workload.rest();
    LastStretch last = probeWave(workload, bound, 0, wave);
    for (int first = wave; first < clients && !workload.awaitsProgress(); first += wave) {
      last = probeWave(workload, bound, first, wave);
    }
    return !simulation.isStopped() && judgeProgress(workload, bound, recovery, last);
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

  /**
   * Lets the system finish what is under way, without faults and clients, and looks what is left.
   */
  private void judgeRest(Workload workload, Recovery recovery) {
    workload.rest();
    simulation.faults().healServers();
    long rest = rest(recovery, workload.ledger().begun());
    simulation.runUntil(Duration.ofNanos(simulation.engine().now() + rest));
    if (!simulation.isStopped()) {
      judges.atRest(simulation.engine().now(), simulation.recorder().events());
    }
  }

  /** What was measured extends it like the bound; what is on its way may begin something new. */
  private long rest(Recovery recovery, long operations) {
    long nanos = recovery.rest().plus(recovery.catchUp().multipliedBy(operations)).toNanos();
    long now = simulation.engine().now();
    long last = simulation.inFlight().stream().mapToLong(Flight::arrives).max().orElse(now);
    return onSlowClock(nanos) + Math.max(0, last - now) + ROUNDS * backlog();
  }

  private void heal(Recovery recovery) {
    if (simulation.settings().recovery() == Healing.CORE) {
      core = simulation.faults().healCore(recovery.core());
    } else {
      simulation.faults().heal(recovery.core());
    }
  }

  /**
   * What was measured extends the bound: operations to catch up with, clients that wait for each
   * other, clocks that run slow, what is still open and may last as long as its time limit, what is
   * on its way over a connection and may not be overtaken, and what waits at a busy server.
   */
  private long bound(Recovery recovery, long operations) {
    Optional<WorkloadSettings> load = simulation.settings().workload();
    Duration turns = recovery.turn().multipliedBy(load.map(WorkloadSettings::clients).orElse(0));
    long nanos =
        recovery.bound().plus(recovery.catchUp().multipliedBy(operations)).plus(turns).toNanos();
    long open = load.map(settings -> settings.timeout().toNanos()).orElse(0L);
    long onItsWay = onItsWay();
    // Servers that take time to serve have as much to do as came together meanwhile.
    long gathered = simulation.settings().service().isPresent() ? onItsWay : 0;
    return onSlowClock(nanos) + open + onItsWay + gathered + ROUNDS * backlog();
  }

  /** What is on its way to a busy server has to be served too: a fault may have held much back. */
  private long backlog() {
    Map<NodeId, Long> arriving =
        simulation.settings().service().isEmpty()
            ? Map.of()
            : simulation.inFlight().stream()
                .collect(Collectors.groupingBy(Flight::to, Collectors.counting()));
    long longest =
        simulation.cluster().servers().stream()
            .mapToLong(server -> server.backlogNanos(arriving.getOrDefault(server.id(), 0L)))
            .max()
            .orElse(0);
    return Math.min(longest, LONGEST_BACKLOG);
  }

  private long onSlowClock(long nanos) {
    double slowest = 1 - simulation.settings().clock().drift().partsPerBillion() / 1e9;
    return (long) (nanos / Math.max(slowest, 0.1));
  }

  private static Noise calm(Recovery recovery) {
    BurstLoss none = new BurstLoss(Duration.ofSeconds(1), Duration.ofSeconds(1), Share.NONE);
    return new Noise(
        (from, to) -> true,
        Optional.of(recovery.latency()),
        Optional.of(Share.NONE),
        Optional.of(Share.NONE),
        Optional.of(Share.NONE),
        Optional.of(none));
  }

  /** Did the clients show that the system works? */
  private boolean judgeProgress(
      Workload workload, long bound, Recovery recovery, LastStretch last) {
    List<NodeId> stuck = workload.withoutProgress();
    if (!workload.hasProgressed() && stuck.isEmpty()) {
      checks.add(
          new CheckResult(
              LIVENESS, Verdict.UNDECIDED, 0, Optional.of("no client is up to show progress")));
      return false;
    }
    if (!stuck.isEmpty()) {
      Standstill standstill = last.standstill();
      String words = standstill.inWords();
      blame(
          "no write of "
              + names(stuck)
              + " succeeded within "
              + Durations.format(bound)
              + ended()
              + (words.isEmpty() ? "" : ": " + words),
          Optional.of(standstill));
      return false;
    }
    String progress = "progress " + Durations.format(sinceHeal()) + ended();
    Optional<String> unrest =
        core.isEmpty() ? Optional.empty() : recovery.settling().flatMap(this::unrest);
    if (unrest.isPresent()) {
      blame(unrest.get(), Optional.of(Standstill.UNREST));
    } else {
      checks.add(new CheckResult(LIVENESS, Verdict.PASS, 1, Optional.of(progress)));
    }
    return unrest.isEmpty();
  }

  /**
   * Lets leaders settle, and then looks on, as long again each time, until none takes over from
   * another. One that was slow for once may lose its place, so a single change is no violation.
   */
  private Optional<String> unrest(Duration settling) {
    if (simulation.settings().clock().drift().partsPerBillion() > STEADY_PPB) {
      return Optional.empty();
    }
    long pause = onSlowClock(settling.toNanos());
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

  private void blame(String message, Optional<Standstill> standstill) {
    judges.add(
        new Violation(
            LIVENESS,
            message,
            simulation.engine().now(),
            simulation.recorder().events(),
            List.of(),
            Optional.empty(),
            true,
            List.of(),
            standstill));
    checks.add(new CheckResult(LIVENESS, Verdict.VIOLATION, 1, Optional.of(message)));
  }

  private long sinceHeal() {
    return simulation.engine().now() - simulation.settings().duration().toNanos();
  }
}
