package dev.faultline.campaign.swarm;

import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.RecordShape;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Shortens generated runs that would have many events. Most bugs show early in a run, so several
 * short runs with different settings find them sooner than one long run, and shrink faster.
 */
final class RunLengthLimiter {
  /** The probability that a run keeps its length, for the bugs that need a long history. */
  private static final double FULL_LENGTH_PROBABILITY = 0.125;

  // The range of the amount of work in a shortened run, in operations.
  private static final double MIN_WORK = 200;
  private static final double MAX_WORK = 1_600;

  /** The cost of heartbeats and other background work during one timeout, in operations. */
  private static final double WORK_PER_TIMEOUT = 6;

  /** The shortest run, in timeouts: enough to elect a leader, lose it, and elect another. */
  private static final double MIN_TIMEOUTS = 8;

  private static final double MAX_TARGETED_EVENTS = 12_000;
  private static final double MAX_ROTATION_EVENTS = 7_000;

  /** The shortest targeted run, in timeouts: enough for about three episodes of faults. */
  private static final double MIN_TARGETED_TIMEOUTS = 12;

  private RunLengthLimiter() {}

  /** Returns the length of a run with this system and workload, which is at most the drawn one. */
  static Duration limit(ScenarioDraft draft, FuzzSection fuzz, SeededRandom random) {
    Duration usual = usualLength(draft, fuzz, random);
    if (draft.system.config() instanceof RandomizableConfig config && config.runLengthShare() < 1) {
      double length =
          Math.max(
              config.runLengthShare() * usual.toNanos(),
              MIN_TIMEOUTS * config.timeScale().toNanos());
      return Collections.min(List.of(usual, ValueRangeSampler.duration(length)));
    }
    return usual;
  }

  /** Returns the length of a targeted run, by the events that the profiling run had. */
  static Duration limit(ScenarioDraft draft, FuzzSection fuzz, Targeting targeting) {
    SystemProfile profile = targeting.profile();
    double operationsPerNano =
        draft
            .workload
            .flatMap(WorkloadSettings::rate)
            .map(rate -> 1 / rate.meanNanos())
            .orElse(0.0);
    double events = targeting.rotatesQuorums() ? MAX_ROTATION_EVENTS : MAX_TARGETED_EVENTS;
    double affordable = events / profile.eventsPerNano(operationsPerNano);
    Duration length =
        shortened(draft, fuzz, Math.max(affordable, MIN_TARGETED_TIMEOUTS * profile.timeScale()));
    // A time scale can be far below the configured timeouts, as that of a single server is.
    double usual = DefaultFuzzRanges.of(draft.system.config()).shortestRunNanos();
    double least = Math.min(usual, MIN_TIMEOUTS * longestTimeout(draft, fuzz));
    return least > length.toNanos() ? ValueRangeSampler.duration(least) : length;
  }

  private static Duration usualLength(ScenarioDraft draft, FuzzSection fuzz, SeededRandom random) {
    if (random.at("full").chance(FULL_LENGTH_PROBABILITY)) {
      return draft.duration;
    }
    double timeout = DefaultFuzzRanges.of(draft.system.config()).timeScaleNanos();
    double operationsPerTimeout =
        draft
            .workload
            .flatMap(WorkloadSettings::rate)
            .map(rate -> timeout / rate.meanNanos())
            .orElse(0.0);
    double work = random.at("work").logUniform(MIN_WORK, MAX_WORK);
    double affordable = timeout * work / (operationsPerTimeout + WORK_PER_TIMEOUT);
    return shortened(draft, fuzz, affordable);
  }

  /** Shortens a run to the affordable length, or as far as its timeouts allow. */
  private static Duration shortened(ScenarioDraft draft, FuzzSection fuzz, double affordable) {
    double length = Math.max(affordable, MIN_TIMEOUTS * longestTimeout(draft, fuzz));
    return length < draft.duration.toNanos()
        ? Collections.min(List.of(draft.duration, ValueRangeSampler.duration(length)))
        : draft.duration;
  }

  /** The time scale is capped, and ignores nested settings and the clients' timeout. */
  private static double longestTimeout(ScenarioDraft draft, FuzzSection fuzz) {
    Record config = draft.system.config();
    double timeout = DefaultFuzzRanges.of(config).timeScaleNanos();
    double clients =
        fuzz.timeout().isPresent()
            ? longestNanos(draft.workload.map(WorkloadSettings::timeout))
            : 0;
    double settings = config instanceof RandomizableConfig ? timeout : longestNanos(config);
    return Math.max(timeout, Math.max(settings, clients));
  }

  /** Returns the longest duration anywhere in a setting; 0 if it has none. */
  private static double longestNanos(@Nullable Object setting) {
    return switch (setting) {
      case Duration duration -> duration.getSeconds() * 1e9 + duration.getNano();
      case Optional<?> given -> longestNanos(given.orElse(null));
      case List<?> list ->
          list.stream().mapToDouble(RunLengthLimiter::longestNanos).max().orElse(0);
      case Record section -> {
        RecordShape shape = RecordShape.of(section.getClass());
        yield IntStream.range(0, shape.size())
            .mapToDouble(i -> longestNanos(shape.read(section, i)))
            .max()
            .orElse(0);
      }
      case null, default -> 0;
    };
  }
}
