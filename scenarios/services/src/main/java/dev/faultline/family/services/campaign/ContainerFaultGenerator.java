package dev.faultline.family.services.campaign;

import dev.faultline.campaign.swarm.FaultParameterGenerator;
import dev.faultline.campaign.swarm.ValueRangeSampler;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultParameterSource;
import dev.faultline.simulation.OrchestrationSpec;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Draws the faults of a system that runs containers: a few single incidents, which last from less
 * than a probe period to longer than a pod stays on an unreachable host. Further faults wait for
 * the system's reaction to them, as a crash at the start of a rollout does.
 *
 * @param sizes draws the magnitudes of faults
 */
record ContainerFaultGenerator(
    FaultParameterGenerator sizes, OrchestrationSpec parts, CallGraph graph) {

  private static final List<Integer> COUNTS = List.of(1, 1, 2, 2, 3, 4, 6);

  /** The probability that a fault starts during the previous one, as a crash during a rollout. */
  private static final double OVERLAP_PROBABILITY = 0.5;

  /** The probability that a fault of links hits one edge of the call graph, and not hosts. */
  private static final double EDGE_PROBABILITY = 0.7;

  private static final double BRIEF_PROBABILITY = 0.2;
  private static final double INTERRUPT_PROBABILITY = 0.4;

  /** The numbers of faults that wait for a fact. Most facts do not occur in a given run. */
  private static final List<Integer> TRIGGERED_COUNTS = List.of(0, 0, 2, 4, 6);

  /** Draws faults of these kinds: timed ones in the order of their start, then triggered ones. */
  List<Fault> draw(List<FaultKind> kinds, SeededRandom random) {
    List<FaultKind> weighted =
        kinds.stream().flatMap(kind -> Collections.nCopies(weight(kind), kind).stream()).toList();
    if (weighted.isEmpty()) {
      return List.of();
    }
    int count = random.at("count").pick(COUNTS);
    List<Duration> starts = starts(count, random.at("starts"));
    List<Fault> faults = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      SeededRandom own = random.at("fault", i);
      FaultKind kind = own.at("kind").pick(weighted);
      faults.add(
          new Fault.Once(
              new FaultAction(
                  kind.word() + "-drawn-" + (i + 1),
                  new StartCondition.At(starts.get(i)),
                  Optional.of(length(own.at("for"))),
                  effect(kind, false, own.at("effect")))));
    }
    int triggered =
        sizes.scene().facts().isEmpty() ? 0 : random.at("triggers").pick(TRIGGERED_COUNTS);
    for (int i = 0; i < triggered; i++) {
      SeededRandom own = random.at("triggered", i);
      FaultKind kind = own.at("kind").pick(weighted);
      faults.add(
          new Fault.Repeated(
              new FaultRule(
                  kind.word() + "-drawn-" + (count + i + 1),
                  onFact(starts.getFirst(), own.at("when")),
                  Optional.of(DurationRange.of(length(own.at("for")))),
                  effect(kind, true, own.at("effect")))));
    }
    return faults;
  }

  /** Draws a trigger that fires at a fact or shortly after it, and then rests for a while. */
  private FaultRule.Schedule onFact(Duration from, SeededRandom random) {
    Duration after =
        random.at("later").chance(0.5)
            ? ValueRangeSampler.duration(random.at("after").logUniform(1e7, 1e10))
            : Duration.ZERO;
    return new FaultRule.Each(
        new FaultRule.EventOccurred(
            new FactTrigger(random.at("fact").pick(sizes.scene().facts())),
            Optional.empty(),
            DurationRange.of(after)),
        random.at("chance").pick(List.of(Share.ALL, Share.ALL, new Share(0.3))),
        ValueRangeSampler.duration(random.at("stability").logUniform(1e10, 3e11)),
        from,
        Optional.empty());
  }

  /** Draws the loss of some or all hosts for good. */
  Fault permanentCrash(SeededRandom random) {
    Target hosts = random.at("target").pick(List.of(new Target.Majority(), new Target.All()));
    return new Fault.Once(
        new FaultAction(
            "crash-for-good",
            new StartCondition.At(starts(1, random).getFirst()),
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
  private List<Duration> starts(int count, SeededRandom random) {
    double latest = sizes.scene().duration().toNanos() * 2.0 / 3;
    List<Duration> starts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      SeededRandom own = random.at("start", i);
      double nanos =
          i > 0 && own.at("overlap").chance(OVERLAP_PROBABILITY)
              ? starts.getLast().toNanos() + own.logUniform(1e9, 2e10)
              : latest * (0.05 + 0.95 * own.uniform());
      starts.add(ValueRangeSampler.duration(Math.min(latest, nanos)));
    }
    return starts.stream().sorted().toList();
  }

  private static Duration length(SeededRandom random) {
    return ValueRangeSampler.duration(
        random.at("brief").chance(BRIEF_PROBABILITY)
            ? random.logUniform(1e8, 1e10)
            : random.logUniform(1e10, 4e11));
  }

  private Effect effect(FaultKind kind, boolean isTriggered, SeededRandom random) {
    FaultParameterSource parameters =
        new ContainerFaultParameterSource(sizes, parts, canHitPods(kind));
    Effect drawn = FaultDescriptors.of(kind).draw(parameters, random);
    // Most facts are steps of the control plane, which must survive an interruption after each.
    if (isTriggered && canHitPods(kind) && random.at("interrupts").chance(INTERRUPT_PROBABILITY)) {
      return drawn.aimedAt(
          new Target.Named(List.of(random.at("component").pick(parts.infrastructure()))));
    }
    return random.at("onEdge").chance(EDGE_PROBABILITY) ? onEdge(drawn, random.at("edge")) : drawn;
  }

  /** A pod shares the disk, the clock and the network interface of its host. */
  private static boolean canHitPods(FaultKind kind) {
    return switch (kind) {
      case CRASH, KILL, STOP, PAUSE, SLOW -> true;
      default -> false;
    };
  }

  /**
   * Moves a fault of links, which has the components {@code from} and {@code to}, to the requests
   * or the responses of one edge of the call graph. Returns any other fault unchanged.
   */
  private Effect onEdge(Effect effect, SeededRandom random) {
    CallGraph.Edge edge = random.pick(graph.edges());
    List<NodeId> callers =
        edge.from().equals(CallGraph.INGRESS)
            ? sizes.scene().clients()
            : List.of(NodeId.of(edge.from()));
    if (callers.isEmpty()) {
      return effect;
    }
    List<NodeId> callee = List.of(NodeId.of(edge.to()));
    boolean hitsRequests = random.at("requests").chance(0.5);
    // The drawn type of message may never travel on this edge.
    Map<String, Object> link =
        Map.of(
            "from",
            LinkEnd.of(hitsRequests ? callers : callee),
            "to",
            LinkEnd.of(hitsRequests ? callee : callers),
            "message",
            Optional.empty());
    RecordShape shape = RecordShape.of(effect.getClass());
    Object moved = effect;
    for (int component = 0; component < shape.size(); component++) {
      Object value = link.get(shape.name(component));
      if (value != null) {
        moved = shape.with(moved, component, value).orElseThrow();
      }
    }
    return (Effect) moved;
  }
}
