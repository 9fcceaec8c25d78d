package dev.faultline.campaign.shrink;

import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.Lie;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Replaces the faults of a scenario with weaker or simpler ones. */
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

  /**
   * Returns copies in which one fault waits for the first call at its site, in the whole run or
   * since an earlier fault. A fault in between that only delayed the call can then be removed.
   */
  static List<Scenario> atFirstCall(Scenario scenario) {
    List<Duration> starts =
        Stream.concat(
                Stream.of(Duration.ZERO),
                ScenarioEditor.actions(scenario).stream().map(ScenarioEditor::time))
            .distinct()
            .sorted()
            .toList();
    return ScenarioEditor.withOneFault(
        scenario,
        action ->
            CallTrigger.of(action.start()).stream()
                .flatMap(call ->
                    starts.stream()
                        .filter(from -> from.isZero() || from.compareTo(call.from()) < 0)
                        .map(from -> atFirst(action, new CallTrigger(call.site(), from)))));
  }

  private static FaultAction atFirst(FaultAction action, CallTrigger trigger) {
    StartCondition.OnEvent on = (StartCondition.OnEvent) action.start();
    return ScenarioEditor.withAnchor(
        action, new StartCondition.OnEvent(trigger, on.node(), 1, on.offset()));
  }

  /** Returns copies in which all faults that drop the same kind of message have become one. */
  static List<Scenario> withMergedDrops(Scenario scenario) {
    List<FaultAction> actions = ScenarioEditor.actions(scenario);
    Map<Effect.MessageFault, List<FaultAction>> alike = new LinkedHashMap<>();
    for (FaultAction action : actions) {
      if (action.effect() instanceof Effect.MessageFault fault
          && fault.fate() instanceof Effect.Fate.Drop) {
        alike.computeIfAbsent(withCount(fault, 1), unused -> new ArrayList<>()).add(action);
      }
    }
    List<Scenario> merged = new ArrayList<>();
    alike.forEach((drop, group) -> {
      if (group.size() > 1) {
        FaultAction first = Collections.min(group, Comparator.comparing(ScenarioEditor::time));
        long sum =
            group.stream().mapToLong(each -> ((Effect.MessageFault) each.effect()).count()).sum();
        int count = Math.clamp(sum, 1, Integer.MAX_VALUE);
        List<FaultAction> left = new ArrayList<>(actions);
        left.removeAll(group);
        left.add(ScenarioEditor.withEffect(first, withCount(drop, count)));
        merged.add(ScenarioEditor.withActions(scenario, left));
      }
    });
    return merged;
  }

  private static Effect.MessageFault withCount(Effect.MessageFault fault, int count) {
    return new Effect.MessageFault(fault.fate(), fault.from(), fault.to(), fault.message(), count);
  }

  private static Stream<Effect> effects(Effect effect) {
    return Stream.of(
            fewerNodes(effect), simplerKinds(effect), FaultDescriptors.of(effect).milder(effect))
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
    // A stall says more about a race than a crash in its place would, even if that has fewer
    // events.
    if (effect.kind() == FaultKind.STALL) {
      return Stream.of();
    }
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
