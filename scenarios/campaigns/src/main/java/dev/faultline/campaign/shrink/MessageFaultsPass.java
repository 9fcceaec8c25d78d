package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.RunTrace.Message;
import dev.faultline.fault.Anchor;
import dev.faultline.fault.Effect;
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
 */
final class MessageFaultsPass implements ShrinkPass {
  /** The extra latencies above which a message gets an explicit delay fault, largest first. */
  private static final List<Duration> DELAY_THRESHOLDS =
      List.of(Duration.ofMillis(50), Duration.ofMillis(10), Duration.ofMillis(3), Duration.ZERO);

  private static final int MAX_FAULTS = 1_500;

  private static final long DEFAULT_LATENCY_NANOS = Duration.ofMillis(1).toNanos();

  private final Scenario defaults;
  private final ShrinkPass fewer;
  private final ScenarioCostFunction cost;

  /** Creates the pass; {@code fewer} afterwards removes the faults that are not needed. */
  MessageFaultsPass(Scenario defaults, ShrinkPass fewer, ScenarioCostFunction cost) {
    this.defaults = defaults;
    this.fewer = fewer;
    this.cost = cost;
  }

  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, CandidateRunner runner) {
    if (sample.scenario().network().equals(defaults.network())) {
      return sample;
    }
    RunTrace trace = RunTrace.of(sample, runner);
    return candidates(sample.scenario(), trace)
        .flatMap(candidate -> runner.attempt(candidate).stream())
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
        .flatMap(Optional::stream);
  }

  private Optional<Scenario> explicit(
      Scenario scenario, RunTrace trace, long latency, long threshold) {
    List<FaultAction> faults = faults(trace, latency, threshold);
    if (faults.size() > MAX_FAULTS) {
      return Optional.empty();
    }
    faults.addAll(ScenarioEdits.actions(scenario));
    Scenario reliable =
        SettingsShrinker.withoutServiceTime(ScenarioEdits.withActions(scenario, faults));
    return Optional.of(
        reliable.edited(draft ->
            draft.network =
                CandidateSettingsGenerator.steady(defaults.network(), Duration.ofNanos(latency))));
  }

  private static List<FaultAction> faults(RunTrace trace, long latency, long threshold) {
    List<FaultAction> faults = new ArrayList<>();
    for (Message message : trace.messages()) {
      if (!message.from().equals(message.to())) {
        fate(message, latency, threshold)
            .ifPresent(fate -> faults.add(fault(message, fate, faults.size())));
      }
    }
    return faults;
  }

  private static FaultAction fault(Message message, Fate fate, int number) {
    Effect effect =
        new Effect.MessageFault(
            fate, List.of(message.from()), List.of(message.to()), Optional.of(message.type()), 1);
    Anchor sent = new Anchor.At(Duration.ofNanos(message.time()));
    return new FaultAction("message-" + number, sent, Optional.empty(), effect);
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
