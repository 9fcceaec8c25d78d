package dev.faultline.campaign.swarm;

import static dev.faultline.campaign.swarm.SystemProfile.any;

import dev.faultline.campaign.swarm.SystemProfile.Frequency;
import dev.faultline.campaign.swarm.TargetedEffectGenerator.Drawn;
import dev.faultline.campaign.swarm.TargetedEffectGenerator.Shape;
import dev.faultline.fault.EventTrigger;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.StartCondition.DiskPoint;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Draws the faults of a targeted seed as a series of episodes. In an episode, each fault is timed
 * by the one before it, or triggered by an event; between episodes the system can recover. Events
 * and roles are drawn by type, so that a rare step or a single master is hit as often as a common
 * one. Times are nanoseconds.
 */
final class TargetedFaultGenerator {
  private static final List<Integer> FAULTS_PER_EPISODE = List.of(1, 2, 2, 3, 3, 4);

  /** Limits the size of a scenario whose duration the user has set. */
  private static final int MAX_EPISODES = 30;

  private final SystemProfile profile;
  private final TargetedEffectGenerator effects;
  private final SeededRandom random;
  private final List<Shape> shapes;
  private final TargetedFaultList faults;

  /** The latest fault of an episode; for a triggered one, its expected times. */
  private record Previous(NodeId server, long from, long to) {}

  TargetedFaultGenerator(TargetedEffectGenerator effects, Duration duration, SeededRandom random) {
    this.profile = effects.profile();
    this.effects = effects;
    this.faults = new TargetedFaultList(duration);
    this.random = random;
    this.shapes = enabledShapes(effects, random.at("shapes"));
  }

  /** As in swarm testing, a run has only some shapes, which then often occur together. */
  private static List<Shape> enabledShapes(TargetedEffectGenerator effects, SeededRandom random) {
    List<Shape> possible = effects.possibleShapes();
    double share = random.pick(List.of(0.3, 0.5, 1.0));
    List<Shape> enabled =
        possible.stream().filter(shape -> random.at(shape.name()).chance(share)).toList();
    return (enabled.size() < 2 ? possible : enabled)
        .stream()
            .flatMap(shape -> Collections.nCopies(effects.weight(shape), shape).stream())
            .toList();
  }

  List<Fault> draw(Duration from) {
    long start = from.toNanos();
    long spacing = (faults.duration() - start) / MAX_EPISODES;
    for (int number = 0; start < faults.duration(); number++) {
      SeededRandom own = random.at("episode", number);
      start = Math.max(start + spacing, episode(start, own) + nanos(0.2, 1.5, own.at("gap")));
    }
    recurringMessageFaults(from, List.of(0, 0, 1, 2, 3));
    if (profile.hasLeader() && random.at("elections").chance(0.3)) {
      recurringLeaderIsolation(from, random.at("isolation"));
    }
    return faults.all();
  }

  /** Draws a {@linkplain QuorumRotationGenerator rotation of quorums} in place of episodes. */
  List<Fault> drawRotation(Duration from) {
    new QuorumRotationGenerator(effects, faults, random.at("rotation")).draw(from);
    recurringMessageFaults(from, List.of(0, 1, 2, 3));
    return faults.all();
  }

  private void recurringMessageFaults(Duration from, List<Integer> counts) {
    int count = random.at("recurring").pick(counts);
    for (int number = 0; number < count; number++) {
      recurringMessageFault(from, random.at("recurring", number));
    }
  }

  /** Adds the faults of an episode, and returns when it ends. */
  private long episode(long start, SeededRandom random) {
    Previous previous = new Previous(profile.server(random.at("server")), start, start);
    long end = start;
    int count = random.at("count").pick(FAULTS_PER_EPISODE);
    for (int number = 0; number < count; number++) {
      previous = next(previous, number == 0, random.at("fault", number));
      end = Math.max(end, previous.to());
    }
    return end;
  }

  private Previous next(Previous previous, boolean isFirst, SeededRandom random) {
    Shape shape = any(shapes, random.at("shape"));
    NodeId server =
        isFirst || random.at("same").chance(0.35)
            ? previous.server()
            : profile.server(random.at("server"));
    boolean isTriggered =
        shape != Shape.MESSAGE
            && !profile.triggers().isEmpty()
            && random.at("triggered").chance(0.4);
    Target target =
        shape.acceptsDynamicTarget()
            ? target(server, isFirst, isTriggered, random)
            : TargetedEffectGenerator.named(server);
    Optional<Drawn> drawn = effects.draw(shape, server, target, random.at("effect"));
    if (drawn.isEmpty()) {
      return previous;
    }
    long length = drawn.get().length().toNanos();
    if (isTriggered) {
      long until = previous.to() + nanos(1, 2, random.at("window"));
      triggered(drawn.get(), previous.from(), until, !isFirst, random);
      long expected = isFirst ? previous.from() + nanos(0.2, 0.2, random) : previous.to();
      return new Previous(server, expected, expected + length);
    }
    long at = isFirst ? previous.from() : timedBy(previous, random.at("at"));
    faults.addAt(at, drawn.get());
    // What follows a message fault should come soon, because it acts on the next messages.
    return new Previous(server, at, at + (shape == Shape.MESSAGE ? length / 4 : length));
  }

  /** Draws the server that triggers a fault, the leader at that time, or else a given server. */
  private Target target(NodeId server, boolean isFirst, boolean isTriggered, SeededRandom random) {
    if (isTriggered && random.at("reporter").chance(0.7)) {
      return new Target.Reporter();
    }
    // A role that moves is in no profile, so a named server leads only by chance.
    return profile.hasLeader() && random.at("leader").chance(isFirst ? 0.5 : 0.2)
        ? new Target.Leader()
        : TargetedEffectGenerator.named(server);
  }

  /** Draws a time just after a fault's start, during it, at the reaction to it, or near its end. */
  private long timedBy(Previous previous, SeededRandom random) {
    long soon = nanos(0.005, 0.7, random.at("soon"));
    long length = previous.to() - previous.from();
    return switch (random.between(0, 6)) {
      case 0, 1 -> previous.from() + soon;
      case 2 -> previous.from() + (long) (random.at("during").uniform() * (double) length);
      case 3 -> previous.from() + Math.min(length, (long) profile.timeScale()) + soon;
      case 4 -> Math.max(previous.from(), previous.to() - soon);
      default -> previous.to() + soon;
    };
  }

  /** Adds a fault that an event of a period triggers at most once. */
  private void triggered(
      Drawn drawn, long from, long until, boolean prefersRare, SeededRandom random) {
    FaultRule.Trigger trigger;
    double perNano;
    if (drawn.effect().keepsDown() && profile.syncsPerNano() > 0 && random.at("sync").chance(0.3)) {
      DiskPoint point = random.at("point").pick(List.of(DiskPoint.values()));
      trigger = new FaultRule.DiskReached(point, Optional.empty());
      perNano = profile.syncsPerNano();
    } else {
      Frequency<EventTrigger> event =
          any(profile.triggers(), prefersRare && random.at("rare").chance(0.7), random.at("event"));
      Duration after =
          random.at("later").chance(0.3)
              ? profile.time(0.002, 0.5, random.at("after"))
              : Duration.ZERO;
      trigger =
          new FaultRule.EventOccurred(event.event(), Optional.empty(), DurationRange.of(after));
      perNano = event.isRare() ? 0 : event.perNano();
    }
    // A common event triggers the fault after a part of the period, and a rare one almost at once.
    double expected = perNano * (double) (until - from) * (prefersRare ? 0.4 : 0.15);
    Share chance = new Share(ValueRangeSampler.rounded(Math.clamp(1 / expected, 0.01, 0.7)));
    faults.addTriggered(trigger, chance, from, until, drawn);
  }

  private void recurringMessageFault(Duration from, SeededRandom random) {
    Rate rate =
        new Rate(ValueRangeSampler.rounded(1e9 / (double) nanos(0.05, 2, random.at("wait"))));
    NodeId server = profile.server(random.at("server"));
    effects
        .draw(Shape.MESSAGE, server, TargetedEffectGenerator.named(server), random.at("effect"))
        .map(drawn -> new Drawn(drawn.effect(), profile.time(0.1, 1, random.at("for"))))
        .ifPresent(drawn ->
            faults.addRule(
                new FaultRule.AtRandom(rate, Duration.ZERO, from, Optional.empty()), drawn));
  }

  /** Deposes each leader after a while, so that whatever else happens meets a stale leader. */
  private void recurringLeaderIsolation(Duration from, SeededRandom random) {
    Rate rate =
        new Rate(ValueRangeSampler.rounded(1e9 / (double) nanos(0.5, 2, random.at("wait"))));
    Duration stability = profile.time(1, 1, random);
    effects
        .draw(Shape.ISOLATION, profile.server(random), new Target.Leader(), random.at("effect"))
        .map(drawn -> new Drawn(drawn.effect(), profile.time(1.2, 2.5, random.at("for"))))
        .ifPresent(drawn ->
            faults.addRule(new FaultRule.AtRandom(rate, stability, from, Optional.empty()), drawn));
  }

  private long nanos(double least, double most, SeededRandom random) {
    return profile.time(least, most, random).toNanos();
  }
}
