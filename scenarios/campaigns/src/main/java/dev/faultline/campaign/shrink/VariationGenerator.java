package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.FaultTriggerRewriter.TriggerKind;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Draws variations of a failing scenario that are easier to read: with other seeds, fewer servers,
 * default settings, earlier times, or faults triggered by facts.
 */
final class VariationGenerator implements RandomCandidateGenerator {
  private static final long LATEST_BEGIN = Duration.ofMillis(600).toNanos();
  private static final long SHORTEST_GAP = Duration.ofMillis(10).toNanos();
  private static final long LONGEST_GAP = Duration.ofMillis(600).toNanos();
  private static final long LONGEST_TAIL = Duration.ofSeconds(1).toNanos();
  private static final long SLACK = Duration.ofMillis(400).toNanos();
  private static final int SMALL_SUBSET = 3;
  private static final int SEEDS = 1_000;
  private static final List<Double> KEEP_PROBABILITIES = List.of(1.0, 1.0, 1.0, 0.7, 0.4, 0.0, 0.0);
  private static final List<TriggerKind> TRIGGER_KINDS = List.of(TriggerKind.values());
  private static final List<Double> TIME_SCALES = List.of(1.0, 1.0, 1.0, 0.5, 2.0, 5.0);

  private final ShrinkCandidateSettingsGenerator environments;

  VariationGenerator(SettingsShrinker settings) {
    this.environments = new ShrinkCandidateSettingsGenerator(settings);
  }

  @Override
  public Function<KeyedRandom, Scenario> from(
      ScenarioWithResult sample, RunTrace trace, ShrinkCandidateRunner runner) {
    FaultTriggerRewriter anchors = new FaultTriggerRewriter(trace);
    return random -> candidate(sample, anchors, runner.needsRecovery(), random);
  }

  private Scenario candidate(
      ScenarioWithResult sample,
      FaultTriggerRewriter anchors,
      boolean needsRecovery,
      KeyedRandom random) {
    Scenario frame = smaller(environments.drawn(sample.scenario(), random), random);
    Timeline timeline = Timeline.draw(sample, random);
    List<FaultAction> actions =
        randomSubset(ScenarioEditor.actions(frame), random).stream()
            .map(action -> moved(action, timeline, anchors, random))
            .toList();
    List<PlannedOperation> operations =
        randomSubset(frame.operations(), random).stream()
            .map(each -> ScenarioEditor.at(each, timeline.moved(each.at())))
            .toList();
    Duration end = timeline.end(sample.shows(), random).plusNanos(SLACK);
    Scenario candidate =
        ScenarioEditor.withOperations(ScenarioEditor.withActions(frame, actions), operations);
    return candidate.edited(draft -> {
      draft.seed = 1L + random.nextInt(SEEDS);
      draft.duration = end;
      draft.recovery = needsRecovery ? draft.recovery : HealingPolicy.NONE;
    });
  }

  /** Returns all items, a random share of them, or just a few. */
  private static <T> List<T> randomSubset(List<T> items, KeyedRandom random) {
    double share = RandomShrinkChoices.of(KEEP_PROBABILITIES, random);
    if (share == 0) {
      List<T> left = new ArrayList<>(items);
      while (left.size() > SMALL_SUBSET) {
        left.remove(random.nextInt(left.size()));
      }
      return left;
    }
    return items.stream().filter(item -> random.nextDouble() < share).toList();
  }

  /** Removes servers half of the time, and renumbers the clients a third of the time. */
  private static Scenario smaller(Scenario scenario, KeyedRandom random) {
    List<Integer> sizes = ServerCountShrinker.fewer(scenario.system().firstTier().size());
    boolean same = sizes.isEmpty() || random.nextBoolean();
    Scenario smaller =
        same
            ? scenario
            : ServerCountShrinker.drawn(scenario, RandomShrinkChoices.of(sizes, random), random);
    return random.nextInt(3) == 0 ? OperationSimplifier.renumberClients(smaller) : smaller;
  }

  private static FaultAction moved(
      FaultAction action, Timeline timeline, FaultTriggerRewriter anchors, KeyedRandom random) {
    FaultAction retargeted = random.nextInt(3) == 0 ? anchors.retargeted(action) : action;
    TriggerKind kind = RandomShrinkChoices.of(TRIGGER_KINDS, random);
    FaultAction rebound =
        random.nextBoolean() ? anchors.rebound(retargeted, kind, timeline.begin()) : retargeted;
    FaultAction triggered =
        rebound.start() instanceof StartCondition.At(Duration time)
            ? ScenarioEditor.at(rebound, timeline.moved(time))
            : FaultTriggerRewriter.atSomeOccurrence(rebound, random);
    return ScenarioEditor.lasting(triggered, action.duration().map(timeline::scaled));
  }

  /** Maps the times of a run to new times, preserving their order. */
  private static final class Timeline {
    private final TreeMap<Long, Long> moments = new TreeMap<>();
    private final double scale;
    private final long begin;

    private Timeline(List<Long> times, long first, long longestGap, double scale) {
      this.scale = scale;
      this.begin = times.isEmpty() ? 0 : Math.max(0, times.getFirst() - first);
      long before = 0;
      long moved = 0;
      for (long time : times) {
        long gap = Math.min((long) ((time - before) * scale), longestGap);
        moved = moments.isEmpty() ? Math.min(time, first) : moved + gap;
        moments.put(time, moved);
        before = time;
      }
    }

    static Timeline draw(ScenarioWithResult sample, KeyedRandom random) {
      List<Long> times = ScenarioEditor.times(sample.scenario());
      long first = random.nextInt(4) == 0 ? Long.MAX_VALUE : random.nextLong(LATEST_BEGIN);
      long longestGap =
          random.nextBoolean() ? Long.MAX_VALUE : random.nextLong(SHORTEST_GAP, LONGEST_GAP);
      double scale = RandomShrinkChoices.of(TIME_SCALES, random);
      return new Timeline(times, first, longestGap, scale);
    }

    /** Returns the virtual nanosecond of the original run at which the new one starts. */
    long begin() {
      return begin;
    }

    Duration moved(Duration time) {
      long nanos = time.toNanos();
      Map.Entry<Long, Long> before = moments.floorEntry(nanos);
      return before == null
          ? Duration.ofNanos(Math.min(nanos, LATEST_BEGIN))
          : Duration.ofNanos(before.getValue() + (long) ((nanos - before.getKey()) * scale));
    }

    /**
     * Draws the end of the new run. It is the mapped time of the violation ({@code shows}), or half
     * of the time shortly after the last fault or operation if that is earlier.
     */
    Duration end(long shows, KeyedRandom random) {
      long last = moments.isEmpty() ? 0 : moments.lastEntry().getValue();
      Duration end = moved(Duration.ofNanos(shows));
      Duration soon = Duration.ofNanos(last + random.nextLong(LONGEST_TAIL));
      return random.nextBoolean() || end.compareTo(soon) < 0 ? end : soon;
    }

    Duration scaled(Duration length) {
      return Duration.ofNanos((long) (length.toNanos() * scale));
    }
  }
}
