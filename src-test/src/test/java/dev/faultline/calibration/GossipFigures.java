package dev.faultline.calibration;

import dev.faultline.check.Invariant;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.detector.PhiSettings;
import dev.faultline.protocols.gossip.Gossip;
import dev.faultline.protocols.gossip.GossipFact.MemberSuspected;
import dev.faultline.protocols.gossip.GossipMessage;
import dev.faultline.protocols.gossip.GossipSettings;
import dev.faultline.protocols.kit.ForwardingContext;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.simulation.Tier;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** How fast news spreads, and how soon a dead member is missed. */
final class GossipFigures {
  private static final Duration ROUND = Duration.ofMillis(100);
  private static final GossipSettings SETTINGS =
      new GossipSettings(ROUND, 1, GossipSettings.Detector.SWIM, PhiSettings.DEFAULT);

  private GossipFigures() {}

  static List<Figure> all() {
    return List.of(
        spread(64, 40, 0.3), spread(1024, 4, 0.6), detection(5), detection(10), detection(100));
  }

  private static Figure spread(int members, int runs, double tolerance) {
    double rounds = Math.log(members) / Math.log(2) + Math.log(members) + 1.1;
    return new Figure(
        "push, fan-out 1, n = " + members,
        "rounds until all know",
        "log₂ n + ln n + 1.1",
        rounds,
        tolerance,
        () -> mean(runs, seed -> roundsUntilAllKnow(members, seed)));
  }

  private static Figure detection(int members) {
    double periods = 1 / (1 - Math.pow(1 - 1.0 / (members - 1), members - 1));
    return new Figure(
        "SWIM, n = " + members,
        "periods until the first detection",
        "1/(1−(1−1/(n−1))^(n−1))",
        periods,
        0.08,
        () -> mean(200, seed -> periodsUntilMissed(members, seed)));
  }

  private static Estimate mean(int runs, LongToDoubleFunction measure) {
    return Estimate.ofSeeds(group ->
        LongStream.range(0, runs)
            .mapToDouble(run -> measure.applyAsDouble(group * 1_000L + run))
            .average()
            .orElseThrow());
  }

  private static double roundsUntilAllKnow(int members, long seed) {
    Simulation simulation = simulation(members, seed);
    int[] knowing = {1};
    return simulation
        .runUntil(Learnt.class, fact -> ++knowing[0] == members, Duration.ofMinutes(1))
        .map(last -> rounds(simulation))
        .orElseThrow();
  }

  /** The first period begins with the first round, and a probe has failed when it ends. */
  private static double periodsUntilMissed(int members, long seed) {
    Simulation simulation = simulation(members, seed);
    simulation.crash(NodeId.of("n1"));
    return simulation
        .runUntil(MemberSuspected.class, Duration.ofMinutes(1))
        .map(first -> rounds(simulation) - 1)
        .orElseThrow();
  }

  private static double rounds(Simulation simulation) {
    return (double) simulation.now().dividedBy(ROUND);
  }

  private static Simulation simulation(int members, long seed) {
    List<NodeId> all = Tier.SERVERS.numbered(members);
    return new Simulation(
        new Village(all), RunSettings.calm(seed, Duration.ofMinutes(1), all), Options.DEFAULT);
  }

  private record Rumour() {}

  private record Learnt() implements Fact {}

  /** Members of whom the first knows something. */
  private record Village(List<NodeId> members) implements Deployment<Object> {
    @Override
    public Node<Object> node(Context<Object> context) {
      return new Villager(context, members);
    }

    @Override
    public Client<Object, ?, ?> client(String service, Context<Object> context) {
      throw new UnsupportedOperationException("there are no clients");
    }

    @Override
    public List<Invariant> invariants() {
      return List.of();
    }

    @Override
    public FaultBudget budget() {
      return FaultBudget.majority(members.size());
    }

    @Override
    public Recovery recovery() {
      throw new UnsupportedOperationException("nothing recovers");
    }
  }

  /**
   * The formulas assume that all members begin their rounds together, so the draws at the start are
   * 0.
   */
  private static final class WithoutPhase extends ForwardingContext<GossipMessage> {
    private final Context<GossipMessage> delegate;
    private boolean hasStarted;

    WithoutPhase(Context<GossipMessage> delegate) {
      super(delegate);
      this.delegate = delegate;
    }

    @Override
    public void send(NodeId to, GossipMessage message) {
      delegate.send(to, message);
    }

    @Override
    public RandomGenerator random() {
      return hasStarted ? super.random() : () -> 0;
    }
  }

  private static final class Villager implements Node<Object> {
    private final Context<Object> context;
    private final WithoutPhase phases;
    private final Gossip gossip;
    private boolean knows;

    Villager(Context<Object> context, List<NodeId> members) {
      this.context = context;
      this.knows = context.self().equals(members.getFirst());
      this.phases = new WithoutPhase(context.embed(message -> message));
      this.gossip = new Gossip(phases, members, SETTINGS, this::tell);
    }

    private void tell(NodeId peer) {
      if (knows) {
        context.send(peer, new Rumour());
      }
    }

    @Override
    public void start() {
      gossip.start();
      phases.hasStarted = true;
    }

    @Override
    public void receive(NodeId from, Object message) {
      if (message instanceof GossipMessage probing) {
        gossip.receive(from, probing);
      } else if (!knows) {
        knows = true;
        context.report(new Learnt());
      }
    }

    @Override
    public Record view() {
      return gossip.view();
    }
  }
}
