package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.network.LinkClass;
import dev.faultline.network.LinkSettings;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.fault.BaselineTimings;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Checks whether a scenario can violate a system's timing assumptions about the network, pauses and
 * wall clocks. Each assumption is reported once, with the first cause that violates it.
 */
final class TimingAssumptionCheck {
  private final RunSettings settings;
  private final Budgets budgets;
  private final List<FaultWindow> windows;
  private final BaselineTimings baseline;
  private final Duration farthest;

  private TimingAssumptionCheck(RunSettings settings, Budgets budgets, List<FaultWindow> windows) {
    this.settings = settings;
    this.budgets = budgets;
    this.windows = windows;
    this.farthest = settings.network().geography().farthest().plus(longestDelayByType(settings));
    this.baseline =
        new BaselineTimings(
            settings.network().link().latency().longest(),
            settings.disk().sync().longest(),
            settings.service().map(Distribution::longest).orElse(Duration.ZERO));
  }

  private static Duration longestDelayByType(RunSettings settings) {
    return settings.network().delays().stream()
        .map(delay -> delay.by().longest())
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  /** Returns the assumptions that can be violated; {@code windows} are sorted by start time. */
  static List<BrokenAssumption> brokenAssumptions(
      RunSettings settings, Budgets budgets, List<FaultWindow> windows) {
    if (budgets.timing().equals(TimingAssumption.NONE)) {
      return List.of();
    }
    TimingAssumptionCheck check = new TimingAssumptionCheck(settings, budgets, windows);
    return Stream.of(check.partition(), check.delay(), check.pause(), check.clockJump())
        .flatMap(Optional::stream)
        .toList();
  }

  /** A timing assumption that can be violated, and the cause for the warning. */
  record BrokenAssumption(String cause, String reliedOn) {
    String warning(String protocol) {
      return cause + "; " + protocol + " relies on " + reliedOn;
    }
  }

  private Optional<BrokenAssumption> first(
      BiFunction<FaultWindow, TimingAssumption, Optional<BrokenAssumption>> test) {
    return windows.stream()
        .flatMap(window ->
            test
                .apply(window, budgets.timing(window.effect()))
                .map(broken ->
                    new BrokenAssumption(
                        "the faults can " + broken.cause() + FaultStartFormatter.of(window),
                        broken.reliedOn()))
                .stream())
        .findFirst();
  }

  private Optional<BrokenAssumption> partition() {
    return first((window, reliedOn) ->
        reliedOn.connected() && window.effect() instanceof Effect.Partition
            ? Optional.of(new BrokenAssumption("cut links", "a network without partitions"))
            : Optional.empty());
  }

  private Optional<BrokenAssumption> clockJump() {
    return first((window, reliedOn) ->
        reliedOn.steadyClocks() && window.effect() instanceof Effect.ClockJump
            ? Optional.of(new BrokenAssumption("move wall clocks", "wall clocks that do not jump"))
            : Optional.empty());
  }

  // Checks for messages that arrive too late or are lost.

  private Optional<BrokenAssumption> delay() {
    Stream<Optional<BrokenAssumption>> links =
        Stream.concat(
            Stream.of(late(settings.network().link(), budgets.timing())),
            settings.network().classes().stream().map(this::late));
    return links
        .flatMap(Optional::stream)
        .findFirst()
        .or(this::brokenConnection)
        .or(() ->
            first((window, reliedOn) ->
                reliedOn.connected() && window.effect() instanceof Effect.Partition
                    ? Optional.empty() // Already reported by partition().
                    : late(
                        FaultDescriptors.of(window.effect())
                            .travel(window.effect(), Duration.ofNanos(window.duration()), baseline),
                        reliedOn,
                        "lose messages",
                        "make messages take ")));
  }

  /**
   * Checks for faults that break TCP connections. Data that is sent on a broken connection is lost
   * even after the node restarts, or is delayed by backoff.
   */
  private Optional<BrokenAssumption> brokenConnection() {
    return first((window, reliedOn) ->
        settings.network().tcp().isPresent() && window.effect().keepsDown()
            ? late(BaselineTimings.NEVER, reliedOn, "break TCP connections", "")
            : Optional.empty());
  }

  private Optional<BrokenAssumption> late(LinkClass links) {
    return late(links.settings(), budgets.timing(links.from(), links.to()));
  }

  private Optional<BrokenAssumption> late(LinkSettings link, TimingAssumption reliedOn) {
    if (link.bandwidth().isPresent() || settings.network().hasSharedBandwidth()) {
      return late(BaselineTimings.NEVER, reliedOn, "messages can wait for bandwidth", "");
    }
    // A corrupted message is detected and dropped, so it counts as lost.
    boolean loses = !link.loss().isNone() || !link.corrupt().isNone() || link.burst().isPresent();
    Duration travel = loses ? BaselineTimings.NEVER : link.latency().longest();
    return late(travel, reliedOn, "the network loses messages", "messages can take ");
  }

  private Optional<BrokenAssumption> late(
      Duration nearby, TimingAssumption reliedOn, String lost, String late) {
    Duration travel = nearby.equals(BaselineTimings.NEVER) ? nearby : nearby.plus(farthest);
    return reliedOn
        .delay()
        .filter(most -> travel.compareTo(most) > 0)
        .map(most ->
            new BrokenAssumption(
                travel.equals(BaselineTimings.NEVER) ? lost : late + Durations.words(travel),
                "messages that arrive within " + Durations.words(most)));
  }

  // Checks for nodes that pause for too long.

  private Optional<BrokenAssumption> pause() {
    return pauseViolation(
            baseline.step(), budgets.timing(), "a server can take ", " over a message or a sync")
        .or(() ->
            first((window, reliedOn) ->
                pauseViolation(
                    FaultDescriptors.of(window.effect())
                        .standstill(window.effect(), Duration.ofNanos(window.duration()), baseline),
                    reliedOn,
                    window.effect() instanceof Effect.Pause
                        ? "pause nodes for "
                        : "slow nodes down by ",
                    "")));
  }

  private static Optional<BrokenAssumption> pauseViolation(
      Duration time, TimingAssumption reliedOn, String before, String after) {
    return reliedOn
        .pause()
        .filter(most -> time.compareTo(most) > 0)
        .map(most ->
            new BrokenAssumption(
                before + Durations.words(time) + after,
                "pauses of at most " + Durations.words(most)));
  }
}
