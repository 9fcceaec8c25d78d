package dev.faultline.junit;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Lie;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.simulation.ByzantineFaultSupport;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.values.Drift;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** The jqwik generators of single faults. Each fault ends, so any number of them is tolerated. */
final class FaultArbitraries {
  private static final Duration MAX_DELAY = Duration.ofSeconds(2);
  private static final int MAX_MESSAGES = 20;
  private static final int MAX_SLOWDOWN = 100;
  private static final int MAX_NOISE_PERCENT = 50;
  private static final long MAX_DRIFT_PPM = 100_000;

  private final List<NodeId> servers;
  private final List<NodeId> stoppable;
  private final Budgets budgets;
  private final Duration length;

  /** The effect of a fault, and the prefix of its id. */
  private record Kind(String word, Effect effect) {}

  /** Generates faults for these servers within a fault phase of this {@code length}. */
  FaultArbitraries(List<NodeId> servers, List<NodeId> stoppable, Budgets budgets, Duration length) {
    this.servers = servers;
    this.stoppable = stoppable;
    this.budgets = budgets;
    this.length = length;
  }

  Arbitrary<Fault> faults() {
    return scheduled(kinds());
  }

  /** Generates faults with one traitor each, and no more of them than the system tolerates. */
  Arbitrary<List<Fault>> traitors(ByzantineFaultSupport support) {
    Arbitrary<Lie> lies =
        Combinators.combine(
                Arbitraries.of(support.lieNames()),
                node(),
                FaultlineArbitraries.millis(1, MAX_DELAY.toMillis()).optional(0.3))
            .as((send, to, delay) ->
                Lie.of(send, to)
                    .delayed(
                        send.equals(Lie.NOTHING) ? Duration.ZERO : delay.orElse(Duration.ZERO)));
    Arbitrary<Kind> kinds =
        Combinators.combine(node(), lies.list().ofMinSize(1).ofMaxSize(servers.size()))
            .as((server, rules) ->
                new Kind("traitor", new Effect.Traitor(new Target.Named(List.of(server)), rules)));
    return scheduled(kinds).list().uniqueElements(Fault::id).ofMaxSize(support.tolerated());
  }

  private Arbitrary<Fault> scheduled(Arbitrary<Kind> kinds) {
    long end = length.toMillis() - 1;
    return FaultlineArbitraries.millis(0, end)
        .flatMap(at ->
            Combinators.combine(FaultlineArbitraries.millis(1, end - at.toMillis() + 1), kinds)
                .as((duration, kind) -> fault(at, duration, kind)));
  }

  private static Fault fault(Duration at, Duration duration, Kind kind) {
    String id = kind.word() + "-" + Durations.format(at);
    return new Fault.Once(
        new FaultAction(id, new StartCondition.At(at), Optional.of(duration), kind.effect()));
  }

  /** Returns the tolerated kinds of fault, which include crashes if any server may be stopped. */
  private Arbitrary<Kind> kinds() {
    List<Arbitrary<Kind>> kinds = new ArrayList<>();
    if (!stoppable.isEmpty()) {
      kinds.add(
          someOf(stoppable).map(target -> new Kind("crash", new Effect.Crash(target, false))));
      kinds.add(someOf(stoppable).map(target -> new Kind("kill", new Effect.Kill(target))));
      kinds.add(
          Combinators.combine(
                  someOf(stoppable), FaultlineArbitraries.millis(1, MAX_DELAY.toMillis()))
              .as((target, grace) -> new Kind("stop", new Effect.Stop(target, grace))));
    }
    kinds.add(targets().map(target -> new Kind("pause", new Effect.Pause(target))));
    kinds.add(cuts().map(cut -> new Kind("partition", new Effect.Partition(cut))));
    kinds.add(
        Combinators.combine(node(), node())
            .as((from, to) -> new Kind("clog", new Effect.Clog(LinkEnd.of(from), LinkEnd.of(to)))));
    kinds.add(
        Combinators.combine(targets(), Arbitraries.integers().between(2, MAX_SLOWDOWN))
            .as((target, factor) ->
                new Kind("slow", new Effect.Slow(target, factor, Duration.ZERO))));
    kinds.add(noise());
    kinds.add(messages());
    addClockAndDiskFaults(kinds);
    return Arbitraries.oneOf(kinds).filter(kind -> budgets.alwaysTolerates(kind.effect()));
  }

  private void addClockAndDiskFaults(List<Arbitrary<Kind>> kinds) {
    FaultBudget budget = budgets.whole();
    Arbitrary<Drift> drifts =
        Arbitraries.longs()
            .between(-MAX_DRIFT_PPM, MAX_DRIFT_PPM)
            .map(ppm -> budget.clocks().nearest(Drift.parse(ppm + "ppm")));
    kinds.add(
        Combinators.combine(targets(), drifts)
            .as((target, drift) -> new Kind("drift", new Effect.ClockDrift(target, drift))));
    if (budget.diskDamage()) {
      kinds.add(
          Combinators.combine(targets(), percents())
              .as((target, share) -> new Kind("corrupt", new Effect.CorruptDisk(target, share))));
    }
  }

  private Arbitrary<Kind> noise() {
    return Combinators.combine(percents(), percents().optional())
        .as((loss, duplicate) ->
            new Kind(
                "noise",
                new Effect.Noise(
                    LinkEnd.any(),
                    LinkEnd.any(),
                    Optional.empty(),
                    Optional.of(loss),
                    duplicate,
                    Optional.empty(),
                    Optional.empty())));
  }

  private Arbitrary<Kind> messages() {
    Arbitrary<Duration> delays = FaultlineArbitraries.millis(1, MAX_DELAY.toMillis());
    Arbitrary<Effect.Fate> fates =
        Arbitraries.oneOf(
            Arbitraries.just(new Effect.Fate.Drop()),
            delays.map(Effect.Fate.Delay::new),
            delays.map(Effect.Fate.Duplicate::new));
    return Combinators.combine(fates, node(), Arbitraries.integers().between(1, MAX_MESSAGES))
        .as((fate, from, count) ->
            new Kind(
                "message",
                new Effect.MessageFault(
                    fate, LinkEnd.of(from), LinkEnd.any(), Optional.empty(), count)));
  }

  private Arbitrary<Cut> cuts() {
    return Arbitraries.oneOf(
        targets().map(Cut.Isolate::new),
        targets().map(Cut.Split::new),
        Combinators.combine(node(), node())
            .as((from, to) -> new Cut.OneWay(LinkEnd.of(from), LinkEnd.of(to))));
  }

  private Arbitrary<Target> targets() {
    return someOf(servers);
  }

  private static Arbitrary<Target> someOf(List<NodeId> nodes) {
    return Arbitraries.of(nodes)
        .list()
        .uniqueElements()
        .ofMinSize(1)
        .ofMaxSize(nodes.size())
        .map(Target.Named::new);
  }

  private Arbitrary<NodeId> node() {
    return Arbitraries.of(servers);
  }

  private static Arbitrary<Share> percents() {
    return Arbitraries.integers()
        .between(1, MAX_NOISE_PERCENT)
        .map(percent -> Share.parse(percent + "%"));
  }
}
