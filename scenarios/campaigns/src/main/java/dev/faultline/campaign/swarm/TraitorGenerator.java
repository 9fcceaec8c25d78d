package dev.faultline.campaign.swarm;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Lie;
import dev.faultline.fault.Target;
import dev.faultline.random.Luck;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.Scene;
import dev.faultline.simulation.TraitorSupport;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Draws the traitors of a scenario and their lies, within the system's budget. */
record TraitorGenerator(Scene scene, TraitorSupport support, DefaultFuzzRanges usual) {
  /** High, because traitors are what a system that supports them is built for. */
  private static final double PROBABILITY = 0.85;

  private static final int MAX_LIES = 4;
  private static final List<Share> SHARES =
      List.of(Share.ALL, Share.ALL, new Share(0.5), new Share(0.3));

  List<Fault> draw(Luck luck) {
    if (!luck.at("present").chance(PROBABILITY)) {
      return List.of();
    }
    // Bugs mostly show at the bound.
    int count =
        luck.at("all").chance(0.75)
            ? support.tolerated()
            : luck.at("count").whole(1, support.tolerated());
    return someOf(scene.members(), count, luck.at("who")).stream()
        .map(server -> fault(server, luck.at("traitor").at(server.name())))
        .toList();
  }

  private static List<NodeId> someOf(List<NodeId> servers, int count, Luck luck) {
    return servers.stream()
        .sorted(Comparator.comparingDouble(server -> luck.at(server.name()).unit()))
        .limit(count)
        .sorted()
        .toList();
  }

  private Fault fault(NodeId server, Luck luck) {
    Duration start =
        luck.at("later").chance(0.3)
            ? ValueRangeSampler.duration(luck.at("at").unit() * scene.duration().toNanos() / 2)
            : Duration.ZERO;
    List<NodeId> others = scene.members().stream().filter(each -> !each.equals(server)).toList();
    List<Lie> lies =
        IntStream.range(0, luck.at("lies").whole(1, MAX_LIES))
            .mapToObj(i -> lie(others, luck.at("lie", i)))
            .toList();
    Effect effect = new Effect.Traitor(new Target.Named(List.of(server)), lies);
    return new Fault.Once(
        new FaultAction("traitor-" + server, new Anchor.At(start), Optional.empty(), effect));
  }

  private Lie lie(List<NodeId> others, Luck luck) {
    String send = luck.at("send").pick(support.lieNames());
    boolean isLate =
        send.equals(Lie.ORIGINAL) || (!send.equals(Lie.NOTHING) && luck.at("late").chance(0.3));
    boolean anyMessage = scene.messages().isEmpty() || luck.at("anyMessage").chance(0.8);
    // No receiver stands for all, clients included.
    int receivers = luck.at("receivers").whole(0, others.size());
    return new Lie(
        send,
        someOf(others, receivers, luck.at("to")),
        anyMessage ? Optional.empty() : Optional.of(luck.at("message").pick(scene.messages())),
        luck.at("share").pick(SHARES),
        isLate ? usual.drawn(0.1, 1.5, luck.at("after")) : Duration.ZERO);
  }
}
