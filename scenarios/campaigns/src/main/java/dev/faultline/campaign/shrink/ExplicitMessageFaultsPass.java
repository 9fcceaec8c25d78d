package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.RunTrace.Message;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  private static final ShrinkPass COARSE_REMOVAL =
      new ChunkRemovalPass<>(ScenarioEditor::actions, ScenarioEditor::withActions, 8);

  private static final int MAX_FAULTS = 1_500;

  private static final long DEFAULT_LATENCY_NANOS = Duration.ofMillis(1).toNanos();

  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    if (sample.scenario().network().equals(defaults.network())) {
      return sample;
    }
    RunTrace trace = RunTrace.of(sample, runner);
    return candidates(sample.scenario(), trace)
        .flatMap(candidate -> runner.attempt(candidate).stream())
        .map(found -> COARSE_REMOVAL.shrink(found, runner))
        // Removing hundreds of faults one by one is expensive, and rarely leaves few enough.
        .filter(found -> cost.of(found) < 2 * cost.of(sample))
        .map(found -> fewer.shrink(found, runner))
        .filter(found -> cost.of(found) < cost.of(sample))
        .findFirst()
        .orElse(sample);
  }

  /**
   * Returns copies of the scenario with a reliable network and explicit message faults, simplest
   * first. The first use the default network, and have delay faults only for long delays. The last
   * uses the lowest observed latency, so that its faults reproduce the noisy network exactly.
   */
  private Stream<Scenario> candidates(Scenario scenario, RunTrace trace) {
    long fastest = trace.messages().stream().mapToLong(Message::latency).min().orElse(0);
    return Stream.concat(
            DELAY_THRESHOLDS.stream()
                .map(threshold ->
                    explicit(scenario, trace, DEFAULT_LATENCY_NANOS, threshold.toNanos())),
            Stream.of(explicit(scenario, trace, fastest, 0)))
        .flatMap(Optional::stream)
        .distinct();
  }

  private Optional<Scenario> explicit(
      Scenario scenario, RunTrace trace, long latency, long threshold) {
    List<FaultAction> faults = faults(trace, latency, threshold);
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

  private static List<FaultAction> faults(RunTrace trace, long latency, long threshold) {
    List<FaultAction> faults = new ArrayList<>();
    for (Message message : trace.messages()) {
      if (!message.from().equals(message.to())) {
        fate(message, latency, threshold)
            .ifPresent(fate -> faults.add(message.fault("message-" + faults.size(), fate)));
      }
    }
    return faults;
  }

  /** Returns how a message was lost, duplicated or delayed; empty if it arrived once, on time. */
  private static Optional<Fate> fate(Message message, long latency, long threshold) {
    List<Long> arrivals = message.arrivals();
    if (arrivals.isEmpty()) {
      return Optional.of(new Fate.Drop());
    }
    if (arrivals.size() > 1) {
      return Optional.of(new Fate.Duplicate(Duration.ofNanos(arrivals.get(1) - arrivals.get(0))));
    }
    long late = arrivals.get(0) - message.time() - latency;
    return late > threshold
        ? Optional.of(new Fate.Delay(Duration.ofNanos(late)))
        : Optional.empty();
  }
}
