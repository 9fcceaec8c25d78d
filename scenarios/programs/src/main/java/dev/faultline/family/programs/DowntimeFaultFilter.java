package dev.faultline.family.programs;

import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.RollingRestarts;
import dev.faultline.fault.Target;
import dev.faultline.program.config.DowntimeLimits;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Keeps generated faults within the {@link DowntimeLimits}. */
record DowntimeFaultFilter(DowntimeLimits limits, FaultGenerationContext scene) {

  /** The share of crashes, kills and stops that go to a client, if clients may be stopped. */
  private static final double CLIENT_PROBABILITY = 0.15;

  DowntimeFaultFilter(ProgramConfig config, FaultGenerationContext scene) {
    this(new DowntimeLimits(config, scene.servers()), scene);
  }

  /** Returns whether faults must follow each other. */
  boolean isLimited() {
    return limits.isLimited(scene.clients().size());
  }

  /** Returns whether an effect can take a node out of service. */
  static boolean isOutage(Effect effect) {
    return effect instanceof Effect.Partition || countsAsDown(effect);
  }

  /** A paused server counts as down, as in a fault budget. */
  private static boolean countsAsDown(Effect effect) {
    return FaultDescriptors.of(effect).stops(effect) || DowntimeLimits.stopsOrDamages(effect);
  }

  /** Aims a fault away from protected nodes; empty if none is left or it exceeds a limit. */
  Optional<Fault> confine(Fault fault, SeededRandom random) {
    return avoidProtected(perhapsAtClient(fault, random.at("client")), random)
        .filter(confined -> isWithinLimits(confined.effect()));
  }

  /** The general generator aims at clients only in a system that has roles. */
  private Fault perhapsAtClient(Fault fault, SeededRandom random) {
    return scene.groups().isEmpty()
            && !scene.clients().isEmpty()
            && limits.maxClientsDown() > 0
            && fault.effect().keepsDown()
            && random.chance(CLIENT_PROBABILITY)
        ? aimedAt(fault, new Target.RandomOf(1, Target.Group.CLIENTS))
        : fault;
  }

  /** Like {@link #confine}, for a fault that is meant to stop too many servers. */
  Optional<Fault> avoidProtected(Fault fault, SeededRandom random) {
    if (!DowntimeLimits.stopsOrDamages(fault.effect())) {
      return Optional.of(fault);
    }
    Target target = fault.effect().aim().orElseThrow();
    if (target instanceof Target.Reporter) {
      return withUnprotectedReporter(fault, random.at("reporter")).filter(this::canApplyToReporter);
    }
    List<NodeId> candidates = limits.candidates(target, scene.clients());
    List<NodeId> allowed =
        candidates.stream()
            .filter(node -> isUnprotected(node) && limits.mayDraw(fault.effect(), node))
            .toList();
    if (allowed.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(allowed.equals(candidates) ? fault : aimedAt(fault, among(allowed, target)));
  }

  private boolean canApplyToReporter(Fault fault) {
    return !(fault instanceof Fault.Repeated(FaultRule rule)
            && rule.schedule() instanceof FaultRule.Each each)
        || each.trigger().node().map(node -> limits.mayDraw(fault.effect(), node)).orElse(true);
  }

  private boolean isUnprotected(NodeId node) {
    return scene.servers().contains(node) ? !limits.isProtectedServer(node) : limits.mayStop(node);
  }

  /** Returns the equivalent of a target among some of its candidates. */
  private static Target among(List<NodeId> allowed, Target target) {
    if (target instanceof Target.RandomSets sets) {
      List<List<NodeId>> rest =
          sets.sets().stream()
              .map(set -> set.stream().filter(allowed::contains).toList())
              .filter(set -> !set.isEmpty())
              .toList();
      return new Target.RandomSets(Math.min(sets.count(), rest.size()), rest);
    }
    int count = Math.max(1, count(target, allowed.size()));
    return count >= allowed.size()
        ? new Target.Named(allowed)
        : new Target.RandomSets(count, allowed.stream().map(List::of).toList());
  }

  /** Returns how many nodes a target selects at most from this many candidates. */
  private static int count(Target target, int candidates) {
    return switch (target) {
      case Target.RandomNodes some -> some.count();
      case Target.RandomOf some -> some.count();
      case Target.RandomSets some ->
          some.count() * some.sets().stream().mapToInt(List::size).max().orElse(0);
      case Target.Majority majority -> candidates / 2 + 1;
      case Target.Minority minority -> (candidates - 1) / 2;
      default -> target.isOne() ? 1 : candidates;
    };
  }

  /** A trigger waits for one node or for any, so it gets one if a protected node could report. */
  private Optional<Fault> withUnprotectedReporter(Fault fault, SeededRandom random) {
    if (!(fault instanceof Fault.Repeated(FaultRule rule)
        && rule.schedule() instanceof FaultRule.Each each)) {
      return Optional.of(fault).filter(any -> !canReporterBeProtected());
    }
    boolean isAnyAllowed =
        CallTrigger.of(each.trigger()).isPresent()
            ? scene.servers().stream().allMatch(this::isUnprotected)
            : !canReporterBeProtected();
    if (each.trigger().node().map(this::isUnprotected).orElse(isAnyAllowed)) {
      return Optional.of(fault);
    }
    List<NodeId> allowed = limits.tolerated().servers();
    if (allowed.isEmpty()) {
      return Optional.empty();
    }
    Optional<NodeId> server = Optional.of(random.pick(allowed));
    FaultRule.Trigger trigger =
        switch (each.trigger()) {
          case FaultRule.DiskReached disk -> new FaultRule.DiskReached(disk.point(), server);
          case FaultRule.EventOccurred fact ->
              new FaultRule.EventOccurred(fact.event(), server, fact.after());
        };
    FaultRule.Schedule schedule =
        new FaultRule.Each(trigger, each.chance(), each.stability(), each.from(), each.until());
    return Optional.of(
        new Fault.Repeated(new FaultRule(rule.id(), schedule, rule.duration(), rule.effect())));
  }

  /** The target {@code reporter} includes clients in a system that has roles. */
  private boolean canReporterBeProtected() {
    return !scene.servers().stream().allMatch(this::isUnprotected)
        || (!scene.groups().isEmpty() && !scene.clients().stream().allMatch(this::isUnprotected));
  }

  private boolean isWithinLimits(Effect effect) {
    if (!countsAsDown(effect)) {
      return true;
    }
    return limits.binding().stream().allMatch(limit -> isWithin(limit, effect))
        && (!DowntimeLimits.stopsOrDamages(effect)
            || isWithin(new ReplicaSet(scene.clients(), limits.maxClientsDown()), effect));
  }

  private boolean isWithin(ReplicaSet limit, Effect effect) {
    Target target = effect.aim().orElseGet(Target.All::new);
    List<NodeId> candidates = limits.candidates(target, scene.clients());
    int atOnce =
        RollingRestarts.in(effect)
            .map(Effect.RollingRestart::batch)
            .orElse(count(target, candidates.size()));
    return Math.min(atOnce, candidates.stream().filter(limit.servers()::contains).count())
        <= limit.tolerated();
  }

  private static Fault aimedAt(Fault fault, Target target) {
    Effect effect = fault.effect().aimedAt(target);
    return switch (fault) {
      case Fault.Once(FaultAction action) ->
          new Fault.Once(new FaultAction(action.id(), action.start(), action.duration(), effect));
      case Fault.Repeated(FaultRule rule) ->
          new Fault.Repeated(new FaultRule(rule.id(), rule.schedule(), rule.duration(), effect));
    };
  }
}
