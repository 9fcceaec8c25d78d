package dev.faultline.campaign.shrink;

import dev.faultline.fault.Effect.MessageFault;
import dev.faultline.fault.FaultAction;
import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces a noisy network with explicit message faults. Each lost, duplicated or slow message gets
 * its own fault, and the network becomes reliable. Unnecessary faults are then removed.
 *
 * @param fewer the pass that removes the unnecessary faults
 */
record ExplicitMessageFaultsPass(Scenario defaults, ShrinkPass fewer, ScenarioCostFunction cost)
    implements ShrinkPass {
  /** The extra latencies above which a message gets an explicit delay fault, largest first. */
  private static final List<Duration> DELAY_THRESHOLDS =
      List.of(Duration.ofMillis(50), Duration.ofMillis(10), Duration.ofMillis(3), Duration.ZERO);

  private static final int COARSE_CHUNKS = 8;

  /** Removing faults one by one is expensive, and rarely lowers the cost by a larger factor. */
  private static final int MAX_COST_RATIO = 4;

  /** The most candidates that are reduced; each has more faults than the one before. */
  private static final int MAX_REDUCED = 2;

  private static final int MAX_FAULTS = 1_500;

  private static final long DEFAULT_LATENCY_NANOS = Duration.ofMillis(1).toNanos();

  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    if (sample.scenario().network().equals(defaults.network())) {
      return sample;
    }
    ObservedMessageFaults observed = new ObservedMessageFaults(sample, RunTrace.of(sample, runner));
    return candidates(sample.scenario(), observed)
        .flatMap(candidate -> runner.attempt(candidate).stream())
        .limit(MAX_REDUCED)
        .map(found -> coarseRemoval().shrink(found, runner))
        .filter(found -> cost.of(found) < MAX_COST_RATIO * cost.of(sample))
        .map(found -> fewer.shrink(found, runner))
        .filter(found -> cost.of(found) < cost.of(sample))
        .findFirst()
        .orElse(sample);
  }

  private ShrinkPass coarseRemoval() {
    return FixedPointPass.of(
        new ChunkRemovalPass<>(ScenarioEditor::actions, ScenarioEditor::withActions, COARSE_CHUNKS),
        new GreedyShrinkPass(ExplicitMessageFaultsPass::withoutOneGroup, cost));
  }

  /** Returns copies without the faults of one message type or link, the largest group first. */
  static List<Scenario> withoutOneGroup(Scenario scenario) {
    List<FaultAction> actions = ScenarioEditor.actions(scenario);
    Map<Object, Set<FaultAction>> groups = new LinkedHashMap<>();
    for (FaultAction action : actions) {
      if (action.effect() instanceof MessageFault fault) {
        for (Object key : List.of(fault.message(), List.of(fault.from(), fault.to()))) {
          groups.computeIfAbsent(key, unused -> new HashSet<>()).add(action);
        }
      }
    }
    return groups.values().stream()
        .filter(group -> group.size() > 2)
        .map(group -> actions.stream().filter(action -> !group.contains(action)).toList())
        .sorted(Comparator.comparingInt(List::size))
        .map(left -> ScenarioEditor.withActions(scenario, left))
        .toList();
  }

  /**
   * Returns copies of the scenario with a reliable network and explicit message faults, simplest
   * first. The first use the default network, and have delay faults only for long delays. The last
   * uses the lowest observed latency, so that its faults reproduce the noisy network exactly.
   */
  private Stream<Scenario> candidates(Scenario scenario, ObservedMessageFaults observed) {
    return Stream.concat(
            DELAY_THRESHOLDS.stream()
                .map(threshold ->
                    explicit(scenario, observed, DEFAULT_LATENCY_NANOS, threshold.toNanos())),
            Stream.of(explicit(scenario, observed, observed.lowestLatency(), 0)))
        .flatMap(Optional::stream)
        .distinct();
  }

  private Optional<Scenario> explicit(
      Scenario scenario, ObservedMessageFaults observed, long latency, long threshold) {
    List<FaultAction> faults = new ArrayList<>(observed.faults(latency, threshold));
    if (faults.size() > MAX_FAULTS) {
      return Optional.empty();
    }
    faults.addAll(ScenarioEditor.actions(scenario));
    Scenario reliable =
        SettingsShrinker.withoutServiceTime(ScenarioEditor.withActions(scenario, faults));
    return Optional.of(
        reliable.edited(draft ->
            draft.network =
                ShrinkCandidateSettingsGenerator.steady(
                    defaults.network(), Duration.ofNanos(latency))));
  }
}
