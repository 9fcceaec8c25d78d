package dev.faultline.family.programs;

import dev.faultline.random.SeededRandom;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Divides a run among the episodes of a seed.
 *
 * @param whole the period for all generated faults
 * @param isLimited whether {@code maxDown} limits the nodes that are down at once
 * @param occupied when stated faults take nodes out, sorted by start; empty without a limit
 * @param timeout the time after which a client gives up an operation
 */
record EpisodeScheduler(
    FaultPeriod whole, boolean isLimited, List<DurationRange> occupied, Duration timeout) {
  /** A shorter period has no room for a start and a restart. */
  private static final Duration MIN_FIRST_USE = Duration.ofMillis(100);

  /**
   * The times of an episode that ends with a crash.
   *
   * @param period contains its faults, except for the extra downtime
   * @param extraDowntime what the crash lasts longer
   */
  record CrashTiming(FaultPeriod period, Duration extraDowntime) {

    Duration downtime(double share) {
      return period.share(share).plus(extraDowntime);
    }
  }

  /** Returns the period for faults. The time after it lets clients read what has survived. */
  static FaultPeriod wholeOf(Duration run, Duration startsWithin) {
    Duration from = startsWithin.compareTo(run) < 0 ? startsWithin : run.dividedBy(2);
    return new FaultPeriod(from, run.minus(from)).part(0, 0.88);
  }

  /** Under a limit, each server gets time to catch up before the next episode. */
  FaultPeriod slot(int index, int count) {
    return free().orElse(whole).part((double) index / count, (isLimited ? 0.6 : 1) / count);
  }

  /** Returns the period for a fault that follows the others; under a limit, the last slot. */
  FaultPeriod last(int slots) {
    // Stalls take no slot, but have to come first too.
    int count = Math.max(2, slots);
    return isLimited ? slot(count - 1, count) : whole.part(0.75, 0.25);
  }

  FaultPeriod withFirstStart() {
    return new FaultPeriod(Duration.ZERO, whole.at(1));
  }

  /**
   * Returns the period for a fault at a first use, which includes the first start. Under a limit,
   * it ends early enough for the server to catch up before any other fault.
   */
  Optional<FaultPeriod> firstUse() {
    if (!isLimited) {
      return Optional.of(withFirstStart());
    }
    Duration next =
        occupied.isEmpty()
            ? whole.from()
            : Collections.min(List.of(whole.from(), occupied.getFirst().min()));
    return Optional.of(new FaultPeriod(Duration.ZERO, next.dividedBy(2)))
        .filter(early -> early.length().compareTo(MIN_FIRST_USE) >= 0);
  }

  /** Returns whether the stated faults leave time in which episodes can take nodes out. */
  boolean allowsOutages() {
    return free().isPresent();
  }

  /** Returns the longest period between stated faults, unless it is too short for episodes. */
  private Optional<FaultPeriod> free() {
    List<FaultPeriod> gaps = new ArrayList<>();
    Duration from = whole.from();
    for (DurationRange fault : occupied) {
      Duration until = Collections.min(List.of(fault.min(), whole.at(1)));
      gaps.add(new FaultPeriod(from, until.minus(from)));
      // The server catches up first.
      from = Collections.max(List.of(from, fault.max().plus(whole.share(0.1))));
    }
    gaps.add(new FaultPeriod(from, whole.at(1).minus(from)));
    return gaps.stream()
        .max(Comparator.comparing(FaultPeriod::length))
        .filter(gap -> occupied.isEmpty() || gap.length().compareTo(whole.share(0.25)) >= 0);
  }

  /**
   * Lets half of the crashes outlast the timeout, if the run has room for that. After a brief one,
   * a client's retry restores the write that was lost.
   */
  CrashTiming crashTiming(FaultPeriod period, SeededRandom random) {
    FaultPeriod room = isLimited ? period : whole;
    double share = room.shareOf(timeout, 1);
    return share <= 0.7 && random.at("outlastsTimeout").chance(0.5)
        ? new CrashTiming(room.part(0, 1 - share), timeout)
        : new CrashTiming(period, Duration.ZERO);
  }
}
