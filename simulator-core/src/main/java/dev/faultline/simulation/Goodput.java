package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.values.Durations;
import dev.faultline.work.ServerLoad;
import dev.faultline.workload.Ledger;
import dev.faultline.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Recovery under load: the faults are over, clients go on, and about as many of their operations
 * have to succeed as without faults. Probes would not do: an overload that feeds on itself ends
 * when the load does.
 */
final class Goodput {
  /** Of what succeeds without faults, so much has to succeed again. */
  private static final double BACK = 0.95;

  /** The bound is looked at in so many stretches, and no system is blamed after fewer. */
  private static final int STRETCHES = 10;

  /** In a stretch with fewer operations, their share is mere chance. */
  private static final int LEAST_OPERATIONS = 200;

  /** A server that is busier than this without faults has no time to catch up. */
  private static final double SATURATED = 0.93;

  /**
   * One that is just so busy takes 14 times as long to get rid of a backlog; with bad luck longer.
   */
  private static final int BACKLOG_FACTOR = 25;

  private final Simulation simulation;
  private final Ledger ledger;
  private final Recovery recovery;
  private final long healed;
  private final boolean isLoaded;
  private final List<Stretch> stretches = new ArrayList<>();

  /**
   * @param from nanoseconds after the faults ended
   * @param share of its operations, how many succeeded
   */
  private record Stretch(long from, long operations, double share) {
    /** Is the share below another by more than four standard deviations? */
    boolean isClearlyBelow(double other) {
      return share < other - 2 / StrictMath.sqrt((double) operations);
    }
  }

  /**
   * How the same run goes on that had no faults.
   *
   * @param share that of its worst stretch
   * @param median that of a usual one
   * @param saturated a server that has no time to spare there
   */
  private record Baseline(double share, double median, Optional<ServerLoad> saturated) {}

  /** Lets the load go on from now. */
  Goodput(Simulation simulation, Recovery recovery) {
    Workload workload = Objects.requireNonNull(simulation.workload());
    this.simulation = simulation;
    this.ledger = workload.ledger();
    this.recovery = recovery;
    this.healed = simulation.engine().now();
    this.isLoaded = workload.goOn();
  }

  /**
   * Goes on until goodput is back, or should have been.
   *
   * @param bound nanoseconds, without what waits at the servers
   * @param backlog how long the busiest of them takes for that, nanoseconds; asked once what faults
   *     held back has reached them
   * @return empty when the run was stopped for something else
   */
  Optional<CheckResult> judge(long bound, LongSupplier backlog) {
    if (!isLoaded) {
      return Optional.of(undecided("no client is up"));
    }
    Optional<Stretch> back = await(BACK, bound);
    if (simulation.isStopped() || back.isPresent()) {
      return back.map(Goodput::passed);
    }
    Baseline usual = baseline(bound);
    if (usual.share() == 0) {
      return Optional.of(undecided("without faults nothing succeeds at times either"));
    }
    boolean catchesUp = recovery.proof() == Recovery.Proof.GOODPUT_AFTER_BACKLOG;
    Optional<ServerLoad> saturated = usual.saturated().filter(server -> catchesUp);
    long whole =
        catchesUp && saturated.isEmpty()
            ? sinceHealed() + BACKLOG_FACTOR * backlog.getAsLong()
            : bound;
    back = await(BACK * usual.share(), whole);
    if (simulation.isStopped() || back.isPresent()) {
      return back.map(Goodput::passed);
    }
    return Optional.of(
        saturated.map(Goodput::withoutSpareTime).orElseGet(() -> missed(whole, usual)));
  }

  /** Lets the operations of the fault phase end, under the load that they would have met. */
  void drain() {
    simulation.runWhile(() -> ledger.owed() > 0);
  }

  /**
   * The first stretch that was good enough, of those so far and those that the bound has room for.
   */
  private Optional<Stretch> await(double share, long bound) {
    for (int i = 0; i < stretches.size() || (isWithin(bound) && observe()); i++) {
      if (stretches.get(i).share() >= share) {
        return Optional.of(stretches.get(i)).filter(back -> isInTime(back, share, bound));
      }
    }
    return Optional.empty();
  }

  /** Few operations make long stretches: past a strict bound they may only make up for bad luck. */
  private boolean isInTime(Stretch back, double share, long bound) {
    return recovery.proof() != Recovery.Proof.GOODPUT
        || back.from() <= bound
        || !atBound(bound).isClearlyBelow(share);
  }

  /** The first stretch after the bound, or the last that there is. */
  private Stretch atBound(long bound) {
    return stretches.stream()
        .filter(stretch -> stretch.from() > bound)
        .findFirst()
        .orElseGet(stretches::getLast);
  }

  private boolean isWithin(long bound) {
    return stretches.size() < STRETCHES || sinceHealed() <= bound;
  }

  /** Lets one more stretch pass; false when the run was stopped in it. */
  private boolean observe() {
    long from = sinceHealed();

    long due = ledger.due();
    long ended = ledger.ended();
    long succeeded = ledger.succeeded();
    simulation.runWhile(() -> !isStretch(sinceHealed() - from, ledger.ended() - ended));
    // What piles up has not ended yet, and what is worked off was due earlier.
    long operations = Math.max(1, Math.max(ledger.due() - due, ledger.ended() - ended));
    stretches.add(
        new Stretch(from, operations, (double) (ledger.succeeded() - succeeded) / operations));
    return !simulation.isStopped() && !simulation.engine().isIdle();
  }

  /** Where operations are rare, as many have to do as come in the time of a whole run. */
  private boolean isStretch(long nanos, long operations) {
    long bound = recovery.bound().toNanos();
    return operations >= LEAST_OPERATIONS
        ? nanos >= bound / STRETCHES
        : operations > 0 && nanos >= Math.max(healed, bound);
  }

  private long sinceHealed() {
    return simulation.engine().now() - healed;
  }

  /**
   * A system that sheds load, or has a lossy network, is not to blame for doing so after faults.
   */
  private Baseline baseline(long bound) {
    Simulation twin = simulation.withoutFaults();
    twin.runTo(healed - 1);
    if (twin.isStopped()) {
      return new Baseline(0, 0, Optional.empty());
    }
    twin.engine().advanceTo(healed);
    Goodput unharmed = new Goodput(twin, recovery);
    unharmed.await(Double.POSITIVE_INFINITY, bound);
    double[] shares = unharmed.stretches.stream().mapToDouble(Stretch::share).sorted().toArray();
    return new Baseline(
        shares[0],
        shares[shares.length / 2],
        twin.cluster().servers().stream()
            .flatMap(server -> server.load().stream())
            .filter(load -> load.utilisation() > SATURATED)
            .findFirst());
  }

  private static CheckResult passed(Stretch back) {
    String when = back.from() == 0 ? "as soon as" : time(back.from()) + " after";
    return new CheckResult(
        RecoveryPhase.LIVENESS,
        Verdict.PASS,
        1,
        Optional.of("goodput was back " + when + " the faults ended"));
  }

  private CheckResult missed(long bound, Baseline usual) {
    String message =
        "goodput did not come back within "
            + time(bound)
            + " after the faults ended: "
            + percent(atBound(bound).share())
            + " of the operations succeed, and "
            + percent(usual.median())
            + " without faults";
    return new CheckResult(RecoveryPhase.LIVENESS, Verdict.VIOLATION, 1, Optional.of(message));
  }

  private static CheckResult withoutSpareTime(ServerLoad server) {
    return undecided(
        server.name()
            + " is "
            + percent(server.utilisation())
            + " busy without faults, and has no time to catch up");
  }

  private static CheckResult undecided(String why) {
    return new CheckResult(
        RecoveryPhase.LIVENESS,
        Verdict.UNDECIDED,
        0,
        Optional.of("goodput is not back, but " + why));
  }

  private static String percent(double share) {
    return Math.round(100 * share) + "%";
  }

  private static String time(long nanos) {
    return Durations.format(nanos < 1_000_000 ? nanos : nanos - nanos % 1_000_000);
  }
}
