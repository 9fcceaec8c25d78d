package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.network.LinkClass;
import dev.faultline.network.LinkSettings;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.fault.Norm;
import dev.faultline.scenario.fault.Traits;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.Durations;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Looks ahead at what a system relies on as to the network, the pace of its nodes and wall clocks:
 * can the scenario break it? Each assumption is named once, with what breaks it first.
 */
final class Reliance {
  private final RunSettings settings;
  private final Budgets budgets;
  private final List<Hold> holds;
  private final Onsets onsets;
  private final Norm norm;
  private final Duration farthest;

  private Reliance(RunSettings settings, Budgets budgets, List<Hold> holds) {
    this.settings = settings;
    this.budgets = budgets;
    this.holds = holds;
    this.onsets = new Onsets(settings, budgets);
    this.farthest = settings.network().geography().farthest();
    this.norm =
        new Norm(
            settings.network().link().latency().longest(),
            settings.disk().sync().longest(),
            settings.service().map(Distribution::longest).orElse(Duration.ZERO));
  }

  /**
   * What can be broken.
   *
   * @param holds by their beginning
   * @return empty when everything that the system relies on is kept
   */
  static List<Breach> breaches(RunSettings settings, Budgets budgets, List<Hold> holds) {
    if (budgets.timing().equals(TimingAssumption.NONE)) {
      return List.of();
    }
    Reliance reliance = new Reliance(settings, budgets, holds);
    return Stream.of(reliance.partition(), reliance.delay(), reliance.pause(), reliance.clockJump())
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * An assumption that can be broken.
   *
   * @param what can happen: {@code the faults can cut links at 3 s}
   * @param reliedOn what the system relies on instead
   */
  record Breach(String what, String reliedOn) {
    /** A sentence about a protocol of this name. */
    String of(String protocol) {
      return what + "; " + protocol + " relies on " + reliedOn;
    }
  }

  /** What a fault does that the system relies on never to happen, if it does such a thing. */
  private interface Harm {
    Optional<Breach> by(Hold hold, TimingAssumption reliedOn);
  }

  private Optional<Breach> first(Harm harm) {
    return holds.stream()
        .flatMap(hold ->
            harm
                .by(hold, budgets.timing(hold.effect()))
                .map(breach ->
                    new Breach(
                        "the faults can " + breach.what() + onsets.of(hold), breach.reliedOn()))
                .stream())
        .findFirst();
  }

  private Optional<Breach> partition() {
    return first((hold, reliedOn) ->
        reliedOn.connected() && hold.effect() instanceof Effect.Partition
            ? Optional.of(new Breach("cut links", "a network without partitions"))
            : Optional.empty());
  }

  private Optional<Breach> clockJump() {
    return first((hold, reliedOn) ->
        reliedOn.steadyClocks() && hold.effect() instanceof Effect.ClockJump
            ? Optional.of(new Breach("move wall clocks", "wall clocks that do not jump"))
            : Optional.empty());
  }

  // Messages that come too late, or never.

  private Optional<Breach> delay() {
    Stream<Optional<Breach>> links =
        Stream.concat(
            Stream.of(late(settings.network().link(), budgets.timing())),
            settings.network().classes().stream().map(this::late));
    return links
        .flatMap(Optional::stream)
        .findFirst()
        .or(this::brokenConnection)
        .or(() ->
            first((hold, reliedOn) ->
                reliedOn.connected() && hold.effect() instanceof Effect.Partition
                    ? Optional.empty() // Said already.
                    : late(
                        Traits.of(hold.effect())
                            .travel(hold.effect(), Duration.ofNanos(hold.lasts()), norm),
                        reliedOn,
                        "lose messages",
                        "make messages take ")));
  }

  /**
   * What is sent over the old connection is lost even after the restart, or waits for a back-off.
   */
  private Optional<Breach> brokenConnection() {
    return first((hold, reliedOn) ->
        settings.network().tcp().isPresent() && hold.effect().keepsDown()
            ? late(Norm.NEVER, reliedOn, "break TCP connections", "")
            : Optional.empty());
  }

  private Optional<Breach> late(LinkClass links) {
    return late(links.settings(), budgets.timing(links.from(), links.to()));
  }

  private Optional<Breach> late(LinkSettings link, TimingAssumption reliedOn) {
    if (link.bandwidth().or(settings.network().geography()::regionBandwidth).isPresent()) {
      return late(Norm.NEVER, reliedOn, "messages can wait for bandwidth", "");
    }
    boolean loses = loses(link.loss(), link.corrupt()) || link.burst().isPresent();
    Duration travel = loses ? Norm.NEVER : link.latency().longest();
    return late(travel, reliedOn, "the network loses messages", "messages can take ");
  }

  private Optional<Breach> late(
      Duration nearby, TimingAssumption reliedOn, String lost, String late) {
    Duration travel = nearby.equals(Norm.NEVER) ? nearby : nearby.plus(farthest);
    return reliedOn
        .delay()
        .filter(most -> travel.compareTo(most) > 0)
        .map(most ->
            new Breach(
                travel.equals(Norm.NEVER) ? lost : late + Durations.words(travel),
                "messages that arrive within " + Durations.words(most)));
  }

  /** An altered message is noticed and dropped. */
  private static boolean loses(Share loss, Share corrupt) {
    return !(loss.isNone() && corrupt.isNone());
  }

  // Nodes that stand still.

  private Optional<Breach> pause() {
    return still(norm.step(), budgets.timing(), "a server can take ", " over a message or a sync")
        .or(() ->
            first((hold, reliedOn) ->
                still(
                    Traits.of(hold.effect())
                        .standstill(hold.effect(), Duration.ofNanos(hold.lasts()), norm),
                    reliedOn,
                    hold.effect() instanceof Effect.Pause
                        ? "pause nodes for "
                        : "slow nodes down by ",
                    "")));
  }

  private static Optional<Breach> still(
      Duration time, TimingAssumption reliedOn, String before, String after) {
    return reliedOn
        .pause()
        .filter(most -> time.compareTo(most) > 0)
        .map(most ->
            new Breach(
                before + Durations.words(time) + after,
                "pauses of at most " + Durations.words(most)));
  }
}
