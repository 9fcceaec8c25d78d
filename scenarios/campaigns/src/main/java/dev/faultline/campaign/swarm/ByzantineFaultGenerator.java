package dev.faultline.campaign.swarm;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Lie;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.simulation.ByzantineFaultSupport;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Draws the traitors of a scenario and their lies, within the system's budget. */
record ByzantineFaultGenerator(
    FaultGenerationContext scene, ByzantineFaultSupport support, DefaultFuzzRanges usual) {
  /** High, because traitors are what a system that supports them is built for. */
  private static final double PROBABILITY = 0.85;

  private static final int MAX_LIES = 4;
  private static final List<Share> SHARES =
      List.of(Share.ALL, Share.ALL, new Share(0.5), new Share(0.3));

  List<Fault> draw(SeededRandom random) {
    if (!random.at("present").chance(PROBABILITY)) {
      return List.of();
    }
    // Bugs mostly show at the bound.
    int count =
        random.at("all").chance(0.75)
            ? support.tolerated()
            : random.at("count").between(1, support.tolerated());
    return someOf(scene.members(), count, random.at("who")).stream()
        .map(server -> fault(server, random.at("traitor").at(server.name())))
        .toList();
  }

  private static List<NodeId> someOf(List<NodeId> servers, int count, SeededRandom random) {
    return servers.stream()
        .sorted(Comparator.comparingDouble(server -> random.at(server.name()).uniform()))
        .limit(count)
        .sorted()
        .toList();
  }

  private Fault fault(NodeId server, SeededRandom random) {
    Duration start =
        random.at("later").chance(0.3)
            ? ValueRangeSampler.duration(random.at("at").uniform() * scene.duration().toNanos() / 2)
            : Duration.ZERO;
    List<NodeId> others = scene.members().stream().filter(each -> !each.equals(server)).toList();
    List<Lie> lies =
        IntStream.range(0, random.at("lies").between(1, MAX_LIES))
            .mapToObj(i -> lie(others, random.at("lie", i)))
            .toList();
    Effect effect = new Effect.Traitor(new Target.Named(List.of(server)), lies);
    return new Fault.Once(
        new FaultAction(
            "traitor-" + server, new StartCondition.At(start), Optional.empty(), effect));
  }

  private Lie lie(List<NodeId> others, SeededRandom random) {
    String send = random.at("send").pick(support.lieNames());
    boolean isLate =
        send.equals(Lie.ORIGINAL) || (!send.equals(Lie.NOTHING) && random.at("late").chance(0.3));
    boolean anyMessage = scene.messages().isEmpty() || random.at("anyMessage").chance(0.8);
    // No receiver stands for all, clients included.
    int receivers = random.at("receivers").between(0, others.size());
    return new Lie(
        send,
        someOf(others, receivers, random.at("to")),
        anyMessage ? Optional.empty() : Optional.of(random.at("message").pick(scene.messages())),
        random.at("share").pick(SHARES),
        isLate ? usual.drawn(0.1, 1.5, random.at("after")) : Duration.ZERO);
  }
}
