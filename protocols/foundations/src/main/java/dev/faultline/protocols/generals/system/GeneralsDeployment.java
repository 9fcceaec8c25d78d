package dev.faultline.protocols.generals.system;

import dev.faultline.fault.Forgery;
import dev.faultline.figures.MetricCollector;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.generals.ByzantineAgreementRules;
import dev.faultline.protocols.generals.ByzantineGeneral;
import dev.faultline.protocols.generals.GeneralsClient;
import dev.faultline.protocols.generals.GeneralsConfig;
import dev.faultline.protocols.generals.GeneralsFact.Decided;
import dev.faultline.protocols.generals.GeneralsMessage;
import dev.faultline.protocols.generals.Signatures;
import dev.faultline.protocols.generals.invariants.AgreementChecker;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ByzantineFaults;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.trace.BecameTraitor;
import dev.faultline.values.Drift;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;

/** A commander and its lieutenants. */
record GeneralsDeployment(
    DeploymentSpec<GeneralsMessage> spec,
    GeneralsConfig config,
    List<NodeId> generals,
    ByzantineAgreementRules rules)
    implements DeclaredDeployment<GeneralsMessage>,
        ByzantineFaults<GeneralsMessage>,
        MetricCollector.Provider {
  private static final ClockAssumption CLOCKS = new ClockAssumption.Rates(Drift.parse("0.1%"));

  static GeneralsDeployment of(
      GeneralsConfig config, List<NodeId> generals, ByzantineAgreementRules rules) {
    int tolerated = config.tolerated(generals.size());
    Function<Context<GeneralsMessage>, Node<GeneralsMessage>> general =
        context -> new ByzantineGeneral(context, config, generals, rules);
    DeploymentSpec<GeneralsMessage> spec =
        new DeploymentSpec<GeneralsMessage>(GeneralsProtocol.NAME)
            .role(
                "commander",
                generals.subList(0, 1),
                Math.min(1, mayStop(config, generals)),
                general)
            .role(
                "lieutenants",
                generals.subList(1, generals.size()),
                mayStop(config, generals),
                general)
            .client(context -> new GeneralsClient(context, generals, tolerated))
            .leaders(List.of())
            .guarantees()
            .invariants(() -> AgreementChecker.invariants(config, generals))
            .mustSee("decision", Decided.class)
            .maySee("traitor", BecameTraitor.class)
            .recovery(() ->
                new Recovery(
                    new Distribution.Constant(config.round().dividedBy(100)),
                    config.timeScale().multipliedBy(3),
                    generals.size()));
    return new GeneralsDeployment(spec, config, generals, rules);
  }

  /** A client needs one reply more than there may be faulty generals. */
  private static int mayStop(GeneralsConfig config, List<NodeId> generals) {
    int tolerated = config.tolerated(generals.size());
    return Math.min(tolerated, generals.size() - tolerated - 1);
  }

  /**
   * A round covers the skew of its start and the delay of a message (40 % each), three pauses (4 %
   * each), and the drift of two clocks over the most rounds (3 %).
   */
  @Override
  public FaultBudget budget() {
    TimingAssumption synchrony =
        TimingAssumption.NONE
            .messagesWithin(config.round().multipliedBy(2).dividedBy(5))
            .pausesWithin(config.round().dividedBy(25))
            .withoutPartitions();
    return new FaultBudget(mayStop(config, generals), 0, CLOCKS, false, synchrony);
  }

  @Override
  public int toleratedTraitors() {
    return config.tolerated(generals.size());
  }

  @Override
  public SequencedMap<String, Forgery<GeneralsMessage>> forgeries() {
    return new ForgedMessageGenerator(generals, new Signatures(rules)).byName();
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    Duration length = config.round().multipliedBy(config.rounds());
    return run
        .workload()
        .filter(load -> load.timeout().compareTo(length) <= 0)
        .map(load ->
            new ConfigProblem(
                "round",
                "an agreement takes more than "
                    + Durations.format(length)
                    + ", but workload.timeout is "
                    + Durations.format(load.timeout())
                    + ", so operations time out; shorten 'round' or raise the timeout",
                false))
        .stream()
        .toList();
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(new AgreementMetricCollector(generals.size(), warmUpNanos, durationNanos));
  }
}
