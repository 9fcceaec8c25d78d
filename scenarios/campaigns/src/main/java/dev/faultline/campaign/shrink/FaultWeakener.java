package dev.faultline.campaign.shrink;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Lie;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.fault.FaultDescriptor;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Replaces the faults of a scenario with weaker or simpler ones, one at a time. */
final class FaultWeakener {
  private FaultWeakener() {}

  /**
   * Returns copies of the scenario in which one fault is weaker or simpler. A fault that targets
   * servers is never changed to target clients.
   */
  static List<Scenario> neighbours(Scenario scenario) {
    List<NodeId> servers = scenario.system().servers();
    return ScenarioEditor.withOneFault(
        scenario,
        action ->
            Stream.concat(effects(action.effect()), certainLies(action.effect(), servers))
                .filter(effect ->
                    servers.containsAll(ScenarioEditor.targets(effect))
                        || !servers.containsAll(ScenarioEditor.targets(action.effect())))
                .map(effect -> ScenarioEditor.withEffect(action, effect)));
  }

  private static Stream<Effect> effects(Effect effect) {
    return Stream.of(
            fewerNodes(effect), simplerKinds(effect), FaultDescriptor.of(effect).milder(effect))
        .flatMap(x -> x);
  }

  /** Replaces the lies of a traitor by one of them, told every time to a single server. */
  private static Stream<Effect> certainLies(Effect effect, List<NodeId> servers) {
    if (!(effect instanceof Effect.Traitor(Target target, List<Lie> lies))) {
      return Stream.of();
    }
    return lies.stream()
        .filter(lie -> !lie.share().equals(Share.ALL))
        .flatMap(lie -> servers.stream().map(to -> Lie.of(lie.send(), to).delayed(lie.after())))
        .map(lie -> new Effect.Traitor(target, List.of(lie)));
  }

  private static Stream<Effect> fewerNodes(Effect effect) {
    return NodeRenamer.nodes(effect).stream()
        .flatMap(node -> NodeRenamer.without(effect, node).stream());
  }

  /** Returns simpler ways to take a server out: a crash first, then a pause or an isolation. */
  private static Stream<Effect> simplerKinds(Effect effect) {
    Optional<Target> target =
        effect.aim().filter(aim -> !(effect instanceof Effect.Crash crash && !crash.wipe()));
    Stream<Effect> stops =
        target.stream()
            .flatMap(aim ->
                Stream.of(
                    new Effect.Crash(aim, false),
                    new Effect.Pause(aim),
                    new Effect.Partition(new Cut.Isolate(aim))));
    Stream<Effect> kills =
        effect instanceof Effect.Stop stop
            ? Stream.of(new Effect.Kill(stop.target()))
            : Stream.of();
    return Stream.of(stops, kills, isolations(effect)).flatMap(x -> x);
  }

  /** Converts a partition with a single-node group into an isolation of that node. */
  private static Stream<Effect> isolations(Effect effect) {
    return effect instanceof Effect.Partition(Cut.Groups(List<List<NodeId>> groups))
        ? groups.stream()
            .filter(group -> group.size() == 1)
            .map(group -> new Effect.Partition(new Cut.Isolate(new Target.Named(group))))
        : Stream.of();
  }
}
