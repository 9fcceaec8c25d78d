package dev.faultline.family.programs;

import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Draws the faults of one seed for the user's programs, as episodes: a fault, and those that are
 * likely to turn what it causes into a violation. Each seed has only some kinds of episode.
 */
final class ProgramEpisodeGenerator {
  private static final int ATTEMPTS = 20;

  /** The share of the seeds that have a restart at a first use besides their other episodes. */
  private static final double FIRST_USE_SHARE = 0.15;

  /** The share of the other seeds that have one among the first requests to a real server. */
  private static final double MIGRATION_SHARE = 0.25;

  private enum Kind {
    /** Any fault, at a time, a sync or a fact. */
    GENERAL(0.55),
    /** A crash or kill at a call site. */
    RESTART(0.55),
    /** A restart, and a second one at a call site of the recovery. */
    RECOVERY(0.2),
    /** A disk error at a call site, and then a crash, which shows whether it was ignored. */
    DISK_ERROR(0.22),
    /** A crash while one thread stalls, and the others have gone on as if it had finished. */
    CRASH_IN_STALL(0.2),
    /** A server is away for long enough to be replaced, and comes back. */
    OUTAGE(0.35),
    /** Several outages in a row, mostly of whichever server is the leader. */
    LEADER_CHANGES(0.25),
    /** Two quorums in a row, and a crash of the only server that is in both. */
    QUORUM_CHANGE(0.3),
    /** A kill before a sync, and a crash before the next one. */
    CRASH_AFTER_KILL(0.08),
    /** The retry of one client is delayed, mostly until after a restart. */
    LATE_RETRY(0.15),
    RESETS(0.15),
    /** A real server commits only after its clients have given up. */
    SLOW_COMMITS(0.3),
    /** A crash or kill of a real server, which has no call sites. */
    REAL_SERVER_RESTART(0.45);

    /** The share of the seeds that have it. */
    private final double share;

    Kind(double share) {
      this.share = share;
    }

    boolean needsLongPeriod() {
      return this == OUTAGE || this == LEADER_CHANGES || this == QUORUM_CHANGE;
    }
  }

  private final FaultPlan plan;
  private final RestartEpisodeGenerator restarts;
  private final DiskEpisodeGenerator disks;
  private final OutageEpisodeGenerator outages;
  private final QuorumEpisodeGenerator quorums;
  private final RetryEpisodeGenerator retries;
  private final StallEpisodeGenerator stalls;

  ProgramEpisodeGenerator(FaultPlan plan) {
    this.plan = plan;
    this.restarts = new RestartEpisodeGenerator(plan);
    this.disks = new DiskEpisodeGenerator(plan);
    this.outages = new OutageEpisodeGenerator(plan);
    this.quorums = new QuorumEpisodeGenerator(plan);
    this.retries = new RetryEpisodeGenerator(plan);
    this.stalls = new StallEpisodeGenerator(plan);
  }

  /** Returns the earlier faults, and those of a whole seed. */
  List<Fault> draw(SeededRandom random) {
    List<Kind> enabled = enabled(random.at("kinds"));
    boolean hasStalls =
        plan.allows(FaultKind.STALL) && (enabled.isEmpty() || random.at("stalls").chance(0.35));
    if (hasStalls) {
      stalls.stalls(random.at("stall"));
    }
    boolean hasOnlyStalls =
        enabled.isEmpty() || (hasStalls && random.at("onlyStalls").chance(0.25));
    boolean hasFinalRestart =
        plan.allowsRestarts() && random.at("hasFinalRestart").chance(hasStalls ? 0.5 : 0.3);
    int count =
        hasOnlyStalls
            ? 0
            : random.at("count").between(1, plan.isLimited() ? (hasFinalRestart ? 2 : 3) : 4);
    int slots = plan.isLimited() && hasFinalRestart ? count + 1 : count;
    boolean isCrowded = count > 2 && enabled.stream().anyMatch(Kind::needsLongPeriod);
    boolean overlap = !plan.isLimited() && random.at("overlap").chance(isCrowded ? 0.75 : 0.4);
    for (int i = 0; i < count; i++) {
      SeededRandom own = random.at("episode", i);
      episode(
          own.at("kind").pick(enabled),
          overlap ? plan.times().whole() : plan.times().slot(i, slots),
          own);
    }
    if (hasFinalRestart) {
      restarts.finalRestart(plan.times().last(slots), random.at("finalRestart"));
    }
    if (random.at("hasFirstUse").chance(FIRST_USE_SHARE)) {
      new FirstUseEpisodeGenerator(plan).restart(random.at("firstUse"));
    } else if (random.at("hasMigration").chance(MIGRATION_SHARE)) {
      new FirstUseEpisodeGenerator(plan).restartInMigration(random.at("migration"));
    }
    return plan.faults();
  }

  /** Returns the faults of a seed with a single purpose; empty if it has none or allows none. */
  List<Fault> drawOnly(SeedPurpose purpose, SeededRandom random) {
    switch (purpose) {
      case SHUTDOWNS -> new ShutdownEpisodeGenerator(plan).shutdowns(random);
      case FIRST_USE_OUTAGES -> new FirstUseEpisodeGenerator(plan).dependencyOutages(random);
      case MIXED -> {
        return List.of();
      }
    }
    return plan.faults();
  }

  /** Returns the earlier faults, and one that waits for a site which they lead to. */
  List<Fault> drawAt(Site site, SeededRandom random) {
    Optional<Effect> restart = plan.restartEffect(new Target.Reporter(), random);
    if (!plan.isCrashPoint(site) || restart.isEmpty() || plan.isLimited()) {
      stalls.rareStall(site, random);
    } else if (plan.canFail(site) && random.at("disk").chance(0.2)) {
      disks.diskError(site, plan.times().whole(), random);
    } else if (outages.canChangeLeaders() && random.at("isOutage").chance(0.2)) {
      outages.outage(Optional.of(site), plan.times().whole(), random);
    } else {
      restarts.restart(site, plan.times().whole(), random);
    }
    if (restart.isPresent() && !plan.isLimited() && random.at("hasFinalRestart").chance(0.3)) {
      restarts.finalRestart(plan.times().last(1), random.at("finalRestart"));
    }
    return plan.faults();
  }

  /** Returns the earlier faults, and an episode that begins soon after a moment of their run. */
  List<Fault> drawAfter(Duration moment, SeededRandom random) {
    FaultPeriod all = plan.times().whole();
    List<Kind> enabled = enabled(random.at("kinds"));
    if (plan.isLimited() || enabled.isEmpty() || random.at("stalls").chance(0.2)) {
      stalls.stalls(random.at("stall"));
    } else {
      double from = Math.max(0, all.shareOf(moment.minus(all.from()), 0.8));
      FaultPeriod soon = all.part(from, (1 - from) * random.at("within").logUniform(0.1, 1));
      episode(random.at("kind").pick(enabled), soon, random);
    }
    return plan.faults();
  }

  private List<Kind> enabled(SeededRandom random) {
    List<Kind> possible = Stream.of(Kind.values()).filter(this::isPossible).toList();
    List<Kind> enabled = List.of();
    for (int attempt = 0; enabled.isEmpty() && attempt < ATTEMPTS; attempt++) {
      SeededRandom own = random.at("attempt", attempt);
      enabled = possible.stream().filter(kind -> own.at(kind.name()).chance(share(kind))).toList();
    }
    return enabled.isEmpty() ? possible : enabled;
  }

  /** No other server takes over from a single one. */
  private double share(Kind kind) {
    return kind == Kind.OUTAGE && plan.scene().servers().size() == 1 ? kind.share / 4 : kind.share;
  }

  private boolean isPossible(Kind kind) {
    return switch (kind) {
      case GENERAL -> plan.kinds().stream().anyMatch(each -> each != FaultKind.STALL);
      case RESTART, RECOVERY -> plan.allowsRestarts();
      case CRASH_IN_STALL -> plan.allows(FaultKind.STALL) && plan.allows(FaultKind.CRASH);
      case DISK_ERROR -> plan.allows(FaultKind.DISK);
      case OUTAGE -> plan.allows(FaultKind.PAUSE) || plan.allows(FaultKind.PARTITION);
      case LEADER_CHANGES, QUORUM_CHANGE -> outages.canChangeLeaders();
      case CRASH_AFTER_KILL -> plan.allows(FaultKind.KILL) && isPossible(Kind.CRASH_IN_STALL);
      case LATE_RETRY -> plan.allows(FaultKind.CLOG) && !plan.scene().clients().isEmpty();
      case RESETS -> plan.allows(FaultKind.RESET);
      case REAL_SERVER_RESTART ->
          plan.allowsRestarts() && !restarts.stoppableRealServers().isEmpty();
      case SLOW_COMMITS -> plan.allows(FaultKind.DISK) && !plan.realServers().isEmpty();
    };
  }

  /** Tries again if a fault is not allowed, and falls back to a general one if it needs a site. */
  private void episode(Kind kind, FaultPeriod period, SeededRandom random) {
    int before = plan.faults().size();
    for (int attempt = 0; plan.faults().size() == before && attempt < ATTEMPTS; attempt++) {
      SeededRandom own = random.at("attempt", attempt);
      switch (attempt < ATTEMPTS / 4 ? kind : Kind.GENERAL) {
        case GENERAL -> general(period, own);
        case RESTART ->
            plan.sites()
                .next(site -> plan.isCrashPoint(site) && !site.isRecovery())
                .ifPresent(site -> restarts.restartInEpisode(site, period, own));
        case RECOVERY ->
            plan.sites()
                .next(site -> plan.isCrashPoint(site) && site.isRecovery())
                .ifPresent(site -> restarts.recovery(site, period, own));
        case DISK_ERROR -> disks.diskErrorInEpisode(period, own);
        case CRASH_IN_STALL -> stalls.crashInStall(period, own);
        case OUTAGE -> outages.outage(period, own);
        case LEADER_CHANGES -> outages.leaderChanges(period, own);
        case QUORUM_CHANGE -> quorums.quorumChange(period, own);
        case CRASH_AFTER_KILL -> disks.crashAfterKill(period, own);
        case LATE_RETRY -> retries.lateRetry(period, own);
        case RESETS -> retries.resets(period, own);
        case REAL_SERVER_RESTART -> restarts.realServerRestart(period, own);
        case SLOW_COMMITS -> retries.slowCommits(period, own);
      }
    }
  }

  private void general(FaultPeriod period, SeededRandom random) {
    FaultKind kind = ProgramFaultGenerator.pick(plan.kinds(), random.at("kind"));
    plan.add(plan.general().fault(kind, plan.id(kind.word()), period, random), random);
  }
}
