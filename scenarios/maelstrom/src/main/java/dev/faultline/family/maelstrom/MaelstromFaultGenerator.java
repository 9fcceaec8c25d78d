package dev.faultline.family.maelstrom;

import dev.faultline.campaign.swarm.DefaultFuzzRanges;
import dev.faultline.campaign.swarm.FaultGenerator;
import dev.faultline.campaign.swarm.FaultParameterGenerator;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.ScenarioGenerator;
import dev.faultline.campaign.swarm.SimulatedEnvironmentGenerator;
import dev.faultline.campaign.swarm.ValueRangeSampler;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.JepsenPartitions;
import dev.faultline.fault.LeaderTargetFinder;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.maelstrom.services.BuiltInService;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Draws the faults of one seed. Partitions and delays are those that Maelstrom's network can have:
 * they never affect clients, and no partition cuts off a service.
 */
final class MaelstromFaultGenerator {
  private static final List<FaultKind> DELAYS = List.of(FaultKind.DELAY, FaultKind.CLOG);
  private static final DefaultFuzzRanges RANGES = new DefaultFuzzRanges(1e9);

  /** Outlasts the usual timeout of an RPC, and leaves most of the time before the final reads. */
  private static final double MAX_DELAY_MILLIS = 2_500;

  private final PinnedScenarioSections pinned;
  private final FaultGenerationContext scene;
  private final List<FaultKind> kinds;
  private final long end;
  private final List<Fault> faults;

  MaelstromFaultGenerator(Protocols protocols, PinnedScenarioSections pinned, ScenarioDraft draft) {
    Deployment<?> deployment = protocols.deploy(draft.system);
    this.pinned = pinned;
    this.scene = ScenarioGenerator.scene(draft, deployment);
    this.kinds =
        kinds(pinned).stream()
            .filter(kind ->
                FaultDescriptors.of(kind)
                    .isPossible(deployment, draft.system.upgrade().isPresent()))
            .toList();
    this.end = draft.duration.toMillis();
    this.faults = new ArrayList<>(pinned.includes(Kept.FAULTS) ? draft.faults : List.of());
  }

  /** Returns the kinds that {@code fuzz.faults} lists, or else those that Maelstrom has. */
  static List<FaultKind> kinds(PinnedScenarioSections pinned) {
    return FaultKind.ofEffects().stream()
        .filter(kind ->
            pinned
                .fuzz()
                .faults()
                .map(listed -> listed.contains(kind.word()))
                .orElse(
                    kind == FaultKind.PARTITION
                        || (DELAYS.contains(kind) && !pinned.includes(Kept.NETWORK))))
        .filter(
            kind -> kind != FaultKind.STALL && (kind != FaultKind.PARTITION || !hasOneNode(pinned)))
        .toList();
  }

  static boolean hasOneNode(PinnedScenarioSections pinned) {
    return pinned.base().system().nodes().size() == 1 && pinned.fuzz().nodes().isEmpty();
  }

  List<Fault> all(boolean beyondBudget, SeededRandom random) {
    draw(kinds, random);
    if (beyondBudget) {
      faults.addAll(
          new FaultGenerator(scene, Optional.empty(), environment(), RANGES)
              .permanentCrashes(random.at("stops")));
    }
    return faults;
  }

  List<Fault> withoutDelays(SeededRandom random) {
    draw(kinds.stream().filter(kind -> !DELAYS.contains(kind)).toList(), random);
    return faults;
  }

  /** Leaves each kind out of some seeds, because one fault can mask the effect of another. */
  private void draw(List<FaultKind> allowed, SeededRandom random) {
    for (FaultKind kind : allowed) {
      SeededRandom own = random.at(kind.word());
      if (kind == FaultKind.PARTITION) {
        if (own.at("enabled").chance(0.75)) {
          partitions(own);
        }
      } else if (own.at("enabled").chance(DELAYS.contains(kind) ? 0.35 : 0.6)) {
        int count = own.at("count").between(1, kind == FaultKind.DELAY ? 8 : 3);
        for (int i = 0; i < count; i++) {
          single(kind, own.at("fault", i));
        }
      }
    }
  }

  /** Alternates as Maelstrom's nemesis does, but with short pauses and a random interval. */
  private void partitions(SeededRandom random) {
    double interval =
        random.at("interval").logUniform(Math.max(1, end / 20.0), Math.max(1, end / 1.5));
    double pause = interval * random.at("pause").pick(List.of(0.05, 0.5, 1.0));
    long time = (long) (random.at("start").uniform() * Math.min(2 * interval, end / 2.0));
    List<JepsenPartitions> shapes =
        JepsenPartitions.thatCut(
            List.of(
                JepsenPartitions.ONE,
                JepsenPartitions.ONE,
                JepsenPartitions.MAJORITY,
                JepsenPartitions.MAJORITY,
                JepsenPartitions.MAJORITIES_RING),
            scene.members());
    for (int round = 0; time < end; round++) {
      SeededRandom own = random.at("round", round);
      long length = 1 + (long) (2 * interval * own.at("for").uniform());
      JepsenPartitions shape = own.at("shape").pick(shapes);
      for (Cut cut : shape.draw(scene.members(), own.at("order"))) {
        add(time, length, new Effect.Partition(cut));
      }
      time += length + 1 + (long) (2 * pause * own.at("pause").uniform());
    }
  }

  private void single(FaultKind kind, SeededRandom random) {
    long time = (long) (random.at("at").uniform() * end);
    long length =
        (long)
            ValueRangeSampler.rounded(
                random
                    .at("for")
                    .logUniform(20, DELAYS.contains(kind) ? MAX_DELAY_MILLIS : end / 2.0));
    NodeId node = random.at("node").pick(scene.members());
    List<NodeId> others =
        Stream.concat(
                scene.members().stream().filter(other -> !other.equals(node)),
                BuiltInService.NAMES.stream().map(NodeId::of))
            .toList();
    boolean isOutgoing = random.at("outgoing").chance(0.5);
    List<NodeId> from = isOutgoing ? List.of(node) : others;
    List<NodeId> to = isOutgoing ? others : List.of(node);
    Target target = new Target.Named(List.of(node));
    Effect effect =
        switch (kind) {
          case DELAY ->
              new Effect.MessageFault(
                  new Effect.Fate.Delay(Duration.ofMillis(length)),
                  LinkEnd.of(from),
                  LinkEnd.of(to),
                  Optional.empty(),
                  random.at("messages").pick(List.of(1, 2, 5)));
          case CLOG -> new Effect.Clog(LinkEnd.of(from), LinkEnd.of(to));
          case KILL -> new Effect.Kill(target);
          case PAUSE -> new Effect.Pause(target);
          default ->
              FaultDescriptors.of(kind)
                  .draw(
                      new FaultParameterGenerator(scene, environment(), RANGES, false),
                      random.at("effect"));
        };
    // No node reports that it leads.
    if (!LeaderTargetFinder.areIn(effect)) {
      add(time, length, effect);
    }
  }

  private SimulatedEnvironmentGenerator environment() {
    return new SimulatedEnvironmentGenerator(pinned.fuzz(), RANGES);
  }

  private void add(long millis, long length, Effect effect) {
    faults.add(
        new Fault.Once(
            new FaultAction(
                "drawn-" + effect.kind().word() + "-" + (faults.size() + 1),
                new StartCondition.At(Duration.ofMillis(millis)),
                Optional.of(Duration.ofMillis(length)).filter(any -> effect.isLasting()),
                effect)));
  }
}
