package dev.faultline.campaign.swarm;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultRule.AtRandom;
import dev.faultline.fault.FaultRule.Each;
import dev.faultline.fault.FaultRule.Every;
import dev.faultline.fault.FaultRule.Schedule;
import dev.faultline.fault.RollingRestarts;
import dev.faultline.fault.StartCondition;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.QuorumOnlyRecoveryValidator;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Rate;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses some of the faults that a scenario states, and moves them to random times or repeats
 * them. Their kinds, targets and sizes stay as written.
 */
final class ExplicitFaultRescheduler {
  /** The probability that a seed takes all faults, in their written sequence. */
  private static final double TOGETHER_PROBABILITY = 1.0 / 3;

  /** The most faults that a seed takes if each gets its own time. */
  private static final int MAX_INDEPENDENT = 3;

  /** A run has room for this many injections of a recurring fault. */
  private static final int INJECTIONS = 6;

  // The range of a fault's start, as shares of the time that the fault leaves free. The system
  // needs some state before a fault, and some time after it to show the damage.
  private static final double EARLIEST_START = 0.1;
  private static final double LATEST_START = 0.8;

  private final Duration writtenDuration;
  private final Duration earliest;
  private final SeededRandom seeded;
  private final List<Fault> stated;

  /** The chosen faults. Those in one list move together, and so keep their order and overlaps. */
  private final List<List<Fault>> sequences;

  /**
   * Chooses the faults of one seed.
   *
   * @param earliest the time before which no fault is placed, if the run is long enough
   * @param mayOverlap whether faults that the scenario keeps apart may now coincide
   */
  ExplicitFaultRescheduler(
      List<Fault> stated,
      Duration writtenDuration,
      Duration earliest,
      boolean mayOverlap,
      SeededRandom seeded) {
    this.writtenDuration = writtenDuration;
    this.earliest = earliest;
    this.seeded = seeded;
    this.stated = stated;
    // A membership change depends on the faults before it, as a replacement does on a lost disk.
    this.sequences =
        QuorumOnlyRecoveryValidator.isUncertain(stated)
                || seeded.at("together").chance(TOGETHER_PROBABILITY)
            ? List.of(stated)
            : stated.stream()
                .sorted(
                    Comparator.comparingDouble(fault -> seeded.at("rank").at(fault.id()).uniform()))
                .limit(mayOverlap ? seeded.at("count").between(1, MAX_INDEPENDENT) : 1)
                .map(fault -> List.of(perhapsRepeated(fault)))
                .toList();
  }

  /**
   * For half of the seeds, repeats a fault at random, one injection after another. A single
   * injection rarely meets the moment in which it does harm.
   */
  private Fault perhapsRepeated(Fault fault) {
    SeededRandom own = seeded.at("repeat").at(fault.id());
    Optional<DurationRange> faultDuration =
        durationOf(fault).filter(range -> range.max().isPositive());
    if (faultDuration.isEmpty() || !isRepeatable(fault) || own.chance(0.5)) {
      return fault;
    }
    double wait = own.at("wait").logUniform(0.1, 1) * (double) faultDuration.get().max().toNanos();
    return repeated(fault, wait);
  }

  private static Fault repeated(Fault fault, double waitNanos) {
    Duration half = ValueRangeSampler.duration(waitNanos / 2);
    Rate rate = new Rate(ValueRangeSampler.rounded(1e9 / (double) half.toNanos()));
    Schedule schedule = new AtRandom(rate, half, Duration.ZERO, Optional.empty());
    return new Fault.Repeated(
        new FaultRule(fault.id(), schedule, durationOf(fault), fault.effect()));
  }

  /** Spreads the repetitions of a short fault, which may last a nanosecond, like generated ones. */
  private Fault bounded(Fault fault, Duration duration, Optional<Rate> load) {
    if (stated.contains(fault) || !(fault instanceof Fault.Repeated(FaultRule rule))) {
      return fault;
    }
    double least =
        FaultScheduleGenerator.minIntervalNanos(fault.effect().kind().injected(), duration, load);
    Duration shortest = rule.duration().orElseThrow().min();
    return interval(rule.schedule(), shortest).toNanos() < least ? repeated(fault, least) : fault;
  }

  /** A trigger already says when a fault matters, and repeated damage would be a larger fault. */
  private static boolean isRepeatable(Fault fault) {
    boolean isTriggered =
        start(fault).isEmpty()
            || (fault instanceof Fault.Repeated(FaultRule rule) && rule.schedule() instanceof Each);
    return !isTriggered && !(fault.effect() instanceof Effect.Order) && !doesLastingDamage(fault);
  }

  /** Returns whether the fault's damage remains after it has ended. */
  static boolean doesLastingDamage(Fault fault) {
    return switch (fault.effect()) {
      case Effect.Crash crash -> crash.wipe();
      case Effect.CorruptDisk corrupt -> true;
      case Effect.Traitor traitor -> true;
      default -> false;
    };
  }

  private static Optional<DurationRange> durationOf(Fault fault) {
    return switch (fault) {
      case Fault.Once(FaultAction action) -> action.duration().map(DurationRange::of);
      case Fault.Repeated(FaultRule rule) -> rule.duration();
    };
  }

  /** Returns the time that the chosen faults need to act at their full size. */
  Duration span() {
    return Duration.ofNanos(sequences.stream().mapToLong(this::spanNanos).max().orElse(0));
  }

  /** Returns the chosen faults at random times in a run of this length and load. */
  List<Fault> within(Duration duration, Optional<Rate> load) {
    return sequences.stream()
        .map(faults -> faults.stream().map(fault -> bounded(fault, duration, load)).toList())
        .flatMap(faults -> placed(faults, duration).stream())
        .toList();
  }

  private List<Fault> placed(List<Fault> sequence, Duration duration) {
    long latest = Math.max(0, duration.toNanos() - spanNanos(sequence));
    // A recurring fault can do with fewer injections, but a sequence must not lose its end.
    boolean mayBeCut =
        sequence.stream().allMatch(Fault.Repeated.class::isInstance)
            && earliest.compareTo(duration) < 0;
    long first = mayBeCut ? earliest.toNanos() : Math.min(earliest.toNanos(), latest);
    long free = Math.max(0, latest - first);
    double unit = seeded.at("start").at(sequence.getFirst().id()).uniform();
    double share = EARLIEST_START + (LATEST_START - EARLIEST_START) * unit;
    Duration start = free == 0 ? Duration.ZERO : ValueRangeSampler.duration(share * (double) free);
    Duration shift = start.plusNanos(first).minus(start(sequence));
    return sequence.stream()
        .map(fault -> FaultTimes.shifted(fault, shift))
        .filter(fault -> start(fault).orElse(Duration.ZERO).compareTo(duration) < 0)
        .toList();
  }

  private long spanNanos(List<Fault> sequence) {
    Duration first = start(sequence);
    return sequence.stream()
        .map(fault -> start(fault).orElse(first).minus(first).plus(length(fault)))
        .map(span -> Collections.min(List.of(span, writtenDuration.minus(first))))
        .mapToLong(Duration::toNanos)
        .max()
        .orElse(0);
  }

  /** Returns the time that a fault needs from its start on. */
  private Duration length(Fault fault) {
    if (RollingRestarts.in(fault.effect()).isPresent()) {
      // Its length depends on the number of servers, and the written run has room for it.
      return writtenDuration.minus(start(fault).orElse(Duration.ZERO));
    }
    Duration faultDuration = durationOf(fault).map(DurationRange::max).orElse(Duration.ZERO);
    return fault instanceof Fault.Repeated(FaultRule rule)
        ? interval(rule.schedule(), faultDuration).multipliedBy(INJECTIONS).plus(faultDuration)
        : faultDuration;
  }

  /** Returns the expected time between two injections. */
  private static Duration interval(Schedule schedule, Duration faultDuration) {
    return switch (schedule) {
      case Every every -> every.period();
      case AtRandom random ->
          faultDuration.plus(random.stability()).plusNanos((long) random.rate().meanNanos());
      case Each each -> faultDuration.plus(each.stability());
    };
  }

  private static Duration start(List<Fault> sequence) {
    return sequence.stream()
        .flatMap(fault -> start(fault).stream())
        .min(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** Returns when a fault or its rule starts; empty if an event triggers it. */
  private static Optional<Duration> start(Fault fault) {
    return switch (fault) {
      case Fault.Once(FaultAction action) ->
          action.start() instanceof StartCondition.At at
              ? Optional.of(at.time())
              : Optional.empty();
      case Fault.Repeated(FaultRule rule) -> Optional.of(rule.schedule().from());
    };
  }
}
