package dev.faultline.family.programs;

import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.FaultKind;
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

  private enum Kind {
    /** Any fault, at a time, a sync or a fact. */
    GENERAL(0.65),
    /** A crash or kill at a call site. */
    RESTART(0.55),
    /** A restart, and a second one at a call site of the recovery. */
    RECOVERY(0.2),
    /** A disk error at a call site, and then a crash, which shows whether it was ignored. */
    DISK_ERROR(0.22),
    /** A crash while one thread stalls, and the others have gone on as if it had finished. */
    CRASH_IN_STALL(0.2),
    /** A server is away for long enough to be replaced, and comes back. */
    OUTAGE(0.4),
    RESETS(0.15);

    /** The share of the seeds that have it. */
    private final double share;

    Kind(double share) {
      this.share = share;
    }
  }

  private final FaultPlan plan;
  private final RestartEpisodeGenerator restarts;
  private final DiskEpisodeGenerator disks;
  private final OutageEpisodeGenerator outages;
  private final StallEpisodeGenerator stalls;

  ProgramEpisodeGenerator(FaultPlan plan) {
    this.plan = plan;
    this.restarts = new RestartEpisodeGenerator(plan);
    this.disks = new DiskEpisodeGenerator(plan);
    this.outages = new OutageEpisodeGenerator(plan);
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
    if (enabled.isEmpty() || (hasStalls && random.at("onlyStalls").chance(0.2))) {
      return plan.faults();
    }
    int count = random.at("count").between(2, plan.isLimited() ? 3 : 5);
    // Outages need long periods.
    boolean isCrowded = count > 3 && enabled.contains(Kind.OUTAGE);
    boolean overlap = !plan.isLimited() && (isCrowded || random.at("overlap").chance(0.5));
    for (int i = 0; i < count; i++) {
      SeededRandom own = random.at("episode", i);
      episode(
          own.at("kind").pick(enabled),
          overlap ? plan.times().whole() : plan.times().slot(i, count),
          own);
    }
    return plan.faults();
  }

  /** Returns the earlier faults, and one that waits for a site which they lead to. */
  List<Fault> drawAt(Site site, SeededRandom random) {
    Optional<Effect> restart = plan.restartEffect(new Target.Reporter(), random);
    if (!plan.isCrashPoint(site) || restart.isEmpty() || plan.isLimited()) {
      stalls.rareStall(site, random);
    } else if (plan.canFail(site) && plan.allows(FaultKind.DISK) && random.at("disk").chance(0.2)) {
      disks.diskError(site, plan.times().whole(), random);
    } else {
      restarts.restart(site, plan.times().whole(), random);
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
      case RESETS -> plan.allows(FaultKind.RESET);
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
        case RESETS -> plan.add(plan.general().resets(plan.id("reset"), period, own), own);
      }
    }
  }

  private void general(FaultPeriod period, SeededRandom random) {
    FaultKind kind = ProgramFaultGenerator.pick(plan.kinds(), random.at("kind"));
    plan.add(plan.general().fault(kind, plan.id(kind.word()), period, random), random);
  }
}
