package dev.faultline.campaign.swarm;

import static dev.faultline.campaign.swarm.SystemProfile.any;

import dev.faultline.campaign.swarm.TargetedEffectGenerator.Drawn;
import dev.faultline.campaign.swarm.TargetedEffectGenerator.Shape;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.EventTrigger;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Draws faults that make clients use one minimal quorum after another. Only the intersection of two
 * quorums carries state from one round to the next, so no other server repairs what it forgets
 * before a client reads. Further faults hit that intersection. Times are nanoseconds.
 */
final class QuorumRotationGenerator {
  /** Limits the size of a scenario whose duration the user has set. */
  private static final int MAX_ROUNDS = 60;

  /** Faults that may hit the intersection in the last part of a round. */
  private static final List<Shape> DISTURBANCES =
      List.of(Shape.SLOW_DISK, Shape.COMMAND, Shape.MESSAGE, Shape.OTHER);

  /** Enough rounds to write through one quorum, read through another, and return to the first. */
  private static final int MIN_ROUNDS_BEFORE_HEALING = 3;

  private enum Exclusion {
    PARTITION,
    PAUSE,
    CRASH;

    Effect of(List<NodeId> servers) {
      Target target = new Target.Named(servers);
      return switch (this) {
        case PARTITION -> new Effect.Partition(new Cut.Split(target));
        case PAUSE -> new Effect.Pause(target);
        case CRASH -> new Effect.Crash(target, false);
      };
    }
  }

  /**
   * A period in which only a minimal quorum is available.
   *
   * @param intersection the servers of the quorum that are in the next one too
   * @param isInterrupted whether the intersection crashes at an event, such as a vote
   */
  private record Round(
      long from,
      long to,
      List<NodeId> excluded,
      List<NodeId> intersection,
      boolean isInterrupted) {}

  private final TargetedEffectGenerator effects;
  private final SystemProfile profile;
  private final TargetedFaultList faults;
  private final SeededRandom random;
  private final List<NodeId> members;
  private final int excludedCount;

  // As in swarm testing, a run has only some features, which then often occur together.
  private final List<Exclusion> exclusions;
  private final List<Shape> disturbances;
  private final Optional<EventTrigger> interruptingEvent;
  private final double restartProbability;
  private final double healingProbability;

  QuorumRotationGenerator(
      TargetedEffectGenerator effects, TargetedFaultList faults, SeededRandom random) {
    this.effects = effects;
    this.profile = effects.profile();
    this.faults = faults;
    this.random = random;
    this.members = effects.parameters().scene().members();
    this.excludedCount = excludedCount(members, effects.budgets().whole());
    List<Exclusion> allowed = allowed(Stream.of(Exclusion.values()));
    this.exclusions =
        allowed.isEmpty() || random.at("mixed").chance(0.5)
            ? allowed
            : List.of(any(allowed, random.at("exclusion")));
    this.disturbances =
        DISTURBANCES.stream().filter(shape -> random.at(shape.name()).chance(0.4)).toList();
    boolean mayCrash = allowed.contains(Exclusion.CRASH);
    this.interruptingEvent =
        mayCrash && !profile.triggers().isEmpty() && random.at("interrupts").chance(0.5)
            ? Optional.of(any(profile.triggers(), true, random.at("event")).event())
            : Optional.empty();
    this.restartProbability = mayCrash ? random.at("restarts").pick(List.of(0.2, 0.7, 1.0)) : 0;
    this.healingProbability = random.at("heals").pick(List.of(0.0, 0.5));
  }

  /** Returns how many servers a minimal quorum leaves out; 0 if the system needs all. */
  static int excludedCount(List<NodeId> members, FaultBudget budget) {
    return Math.min((members.size() - 1) / 2, budget.stopped());
  }

  private List<Exclusion> allowed(Stream<Exclusion> candidates) {
    return candidates.filter(way -> effects.allows(way.of(members))).toList();
  }

  /** Adds the faults of all rounds to the list. */
  void draw(Duration from) {
    Round round = new Round(0, from.toNanos(), List.of(), List.of(), false);
    int sinceHealing = 0;
    for (int number = 0; round.to() < faults.duration() && !exclusions.isEmpty(); number++) {
      SeededRandom own = random.at("round", number);
      long earliest = number * (faults.duration() / MAX_ROUNDS);
      boolean isHealed =
          number == 0
              || (sinceHealing >= MIN_ROUNDS_BEFORE_HEALING
                  && (own.at("healed").chance(healingProbability) || round.to() < earliest));
      sinceHealing = isHealed ? 1 : sinceHealing + 1;
      Round previous = round;
      round = after(previous, isHealed, earliest, own);
      exclude(round, previous, own.at("exclusion"));
      disturb(round, own);
      crashIntersection(round, own.at("crash"));
    }
  }

  /**
   * Draws the next round. A server that returns is behind, and seldom takes over. So some rounds
   * begin after all have caught up, and exclude the last intersection, which probably leads.
   */
  private Round after(Round previous, boolean isHealed, long earliest, SeededRandom random) {
    List<NodeId> shuffled =
        members.stream()
            .sorted(Comparator.comparingDouble(server -> random.at(server.name()).uniform()))
            .toList();
    List<NodeId> preferred =
        isHealed
            ? previous.intersection()
            : without(without(members, previous.excluded()), previous.intersection());
    List<NodeId> excluded = withFirst(preferred, shuffled).subList(0, excludedCount);
    List<NodeId> quorum = without(shuffled, excluded);
    // The same intersection again returns to the quorum before, whose work may be unfinished.
    List<NodeId> intersection =
        (random.at("same").chance(0.6) ? withFirst(previous.intersection(), quorum) : quorum)
            .subList(0, quorum.size() - excludedCount);
    boolean isInterrupted =
        interruptingEvent.isPresent()
            && random
                .at("interrupted")
                .chance(isHealed ? 0.9 : previous.isInterrupted() ? 0.2 : 0.6);
    long from =
        isHealed
            ? Math.max(earliest, previous.to() + nanos(0.7, 2, random.at("healing")))
            : previous.to();
    // An election in a minimal quorum takes about two time scales.
    long length =
        isInterrupted ? nanos(2, 3, random.at("length")) : nanos(1.5, 6, random.at("length"));
    return new Round(from, from + length, excluded, intersection, isInterrupted);
  }

  /** Servers that were interrupted keep their memory, so that they can resume later. */
  private void exclude(Round round, Round previous, SeededRandom random) {
    List<Exclusion> ways =
        round.isInterrupted() && random.at("crash").chance(0.7)
            ? List.of(Exclusion.CRASH)
            : previous.isInterrupted()
                ? allowed(Stream.of(Exclusion.PARTITION, Exclusion.PAUSE))
                : exclusions;
    Effect effect = any(ways.isEmpty() ? exclusions : ways, random).of(round.excluded());
    faults.addAt(round.from(), new Drawn(effect, Duration.ofNanos(round.to() - round.from())));
  }

  private void disturb(Round round, SeededRandom random) {
    for (Shape shape : disturbances) {
      SeededRandom own = random.at(shape.name());
      long lead =
          Math.min(
              round.to() - round.from(),
              nanos(shape == Shape.SLOW_DISK ? 0.2 : 0.01, 1, own.at("lead")));
      Target target = new Target.Named(round.intersection());
      effects
          .draw(shape, round.intersection().getFirst(), target, own.at("effect"))
          .filter(drawn -> own.at("present").chance(0.6))
          // The length of a command is its timeout.
          .map(drawn ->
              drawn.effect() instanceof Effect.Order
                  ? drawn
                  : new Drawn(drawn.effect(), Duration.ofNanos(lead)))
          .ifPresent(drawn -> faults.addAt(round.to() - lead, drawn));
    }
  }

  /** After an interruption, the intersection usually stays down until the next round. */
  private void crashIntersection(Round round, SeededRandom random) {
    Effect crash = Exclusion.CRASH.of(round.intersection());
    if (round.isInterrupted()) {
      faults.addTriggered(
          new FaultRule.EventOccurred(
              interruptingEvent.orElseThrow(), Optional.empty(), DurationRange.of(Duration.ZERO)),
          new Share(1),
          round.from(),
          round.to(),
          new Drawn(crash, profile.time(1.2, 2, random.at("for"))));
    } else if (random.chance(restartProbability)) {
      faults.addAt(round.to(), new Drawn(crash, profile.time(0.003, 0.3, random.at("for"))));
    }
  }

  private static List<NodeId> withFirst(List<NodeId> first, List<NodeId> servers) {
    return servers.stream()
        .sorted(Comparator.comparing(server -> !first.contains(server)))
        .toList();
  }

  private static List<NodeId> without(List<NodeId> servers, List<NodeId> others) {
    return servers.stream().filter(server -> !others.contains(server)).toList();
  }

  private long nanos(double least, double most, SeededRandom random) {
    return profile.time(least, most, random).toNanos();
  }
}
