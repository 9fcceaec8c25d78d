package dev.faultline.campaign.swarm;

import dev.faultline.callgraph.CallGraph;
import dev.faultline.fault.Anchor;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Target;
import dev.faultline.random.Luck;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.FaultKind;
import dev.faultline.scenario.fault.Pool;
import dev.faultline.simulation.Orchestration;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Draws the faults of a system that runs containers: a few single incidents, which last from less
 * than a probe period to longer than a pod stays on an unreachable host.
 *
 * @param sizes draws the magnitudes of faults
 */
record OrchestratedFaultGenerator(FaultParameterGenerator sizes, Orchestration parts) {

  private static final List<Integer> COUNTS = List.of(1, 1, 2, 2, 3, 4, 6);

  /** The probability that a fault starts during the previous one, as a crash during a rollout. */
  private static final double OVERLAP_PROBABILITY = 0.5;

  /** The probability that a fault of links hits one edge of the call graph, and not hosts. */
  private static final double EDGE_PROBABILITY = 0.7;

  private static final double BRIEF_PROBABILITY = 0.2;

  /** Draws faults of these kinds, in the order of their start. */
  List<Fault> draw(List<FaultKind> kinds, Luck luck) {
    List<FaultKind> weighted =
        kinds.stream().flatMap(kind -> Collections.nCopies(weight(kind), kind).stream()).toList();
    int count = weighted.isEmpty() ? 0 : luck.at("count").pick(COUNTS);
    List<Duration> starts = starts(count, luck.at("starts"));
    List<Fault> faults = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Luck own = luck.at("fault", i);
      FaultKind kind = own.at("kind").pick(weighted);
      faults.add(
          new Fault.Once(
              new FaultAction(
                  kind.word() + "-drawn-" + (i + 1),
                  new Anchor.At(starts.get(i)),
                  Optional.of(length(own.at("for"))),
                  effect(kind, own.at("effect")))));
    }
    return faults;
  }

  /** Draws the loss of some or all hosts for good. */
  Fault permanentCrash(Luck luck) {
    Target hosts = luck.at("target").pick(List.of(new Target.Majority(), new Target.All()));
    return new Fault.Once(
        new FaultAction(
            "crash-for-good",
            new Anchor.At(starts(1, luck).getFirst()),
            Optional.empty(),
            new Effect.Crash(hosts, false)));
  }

  /** Favours what happens to a cluster every day over faults of disks, clocks and messages. */
  private static int weight(FaultKind kind) {
    return switch (kind) {
      case ROLLOUT -> 8;
      case DRAIN, CRASH, SLOW, NETWORK -> 5;
      case KILL, PAUSE, PARTITION, ERRORS -> 3;
      default -> 1;
    };
  }

  /** Leaves the last third of the fault phase for the faults to take effect. */
  private List<Duration> starts(int count, Luck luck) {
    double latest = sizes.scene().duration().toNanos() * 2.0 / 3;
    List<Duration> starts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Luck own = luck.at("start", i);
      double nanos =
          i > 0 && own.at("overlap").chance(OVERLAP_PROBABILITY)
              ? starts.getLast().toNanos() + own.magnitude(1e9, 2e10)
              : latest * (0.05 + 0.95 * own.unit());
      starts.add(ValueRangeSampler.duration(Math.min(latest, nanos)));
    }
    return starts.stream().sorted().toList();
  }

  private static Duration length(Luck luck) {
    return ValueRangeSampler.duration(
        luck.at("brief").chance(BRIEF_PROBABILITY)
            ? luck.magnitude(1e8, 1e10)
            : luck.magnitude(1e10, 4e11));
  }

  private Effect effect(FaultKind kind, Luck luck) {
    Pool pool = new OrchestratedFaultPool(sizes, parts, canHitPods(kind));
    Effect drawn = kind.traits().draw(pool, luck);
    return luck.at("onEdge").chance(EDGE_PROBABILITY) ? onEdge(drawn, luck.at("edge")) : drawn;
  }

  /** A pod shares the disk, the clock and the network interface of its host. */
  private static boolean canHitPods(FaultKind kind) {
    return switch (kind) {
      case CRASH, KILL, STOP, PAUSE, SLOW -> true;
      default -> false;
    };
  }

  /** Moves a fault of links to the requests or the responses of one edge of the call graph. */
  private Effect onEdge(Effect effect, Luck luck) {
    CallGraph.Edge edge = luck.pick(parts.graph().edges());
    List<NodeId> callers =
        edge.from().equals(CallGraph.INGRESS)
            ? sizes.scene().clients()
            : List.of(NodeId.of(edge.from()));
    if (callers.isEmpty()) {
      return effect;
    }
    List<NodeId> callee = List.of(NodeId.of(edge.to()));
    boolean hitsRequests = luck.at("requests").chance(0.5);
    List<NodeId> from = hitsRequests ? callers : callee;
    List<NodeId> to = hitsRequests ? callee : callers;
    return switch (effect) {
      case Effect.Clog clog -> new Effect.Clog(from, to);
      case Effect.Noise noise ->
          new Effect.Noise(
              from,
              to,
              noise.latency(),
              noise.loss(),
              noise.duplicate(),
              noise.corrupt(),
              noise.burst());
      case Effect.MessageFault fault ->
          new Effect.MessageFault(fault.fate(), from, to, Optional.empty(), fault.count());
      default -> effect;
    };
  }
}
