package dev.faultline.protocols.twophase.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.disk.Disk;
import dev.faultline.disk.DiskSettings;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.transactions.Translation;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.TransactionClient;
import dev.faultline.protocols.twophase.DecisionLog;
import dev.faultline.protocols.twophase.TwoPhaseConfig;
import dev.faultline.protocols.twophase.TwoPhaseMessage;
import dev.faultline.protocols.twophase.TwoPhaseNode;
import dev.faultline.protocols.twophase.TwoPhaseRules;
import dev.faultline.protocols.twophase.TwoPhaseWire;
import dev.faultline.protocols.twophase.invariants.TwoPhaseInvariants;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Coordinators and participants. */
final class TwoPhaseDeployment implements Deployment<TwoPhaseMessage> {
  private static final String COORDINATORS = "coordinators";
  private static final Duration LATENCY = Duration.ofMillis(1);

  private final TwoPhaseConfig config;
  private final List<NodeId> coordinators;

  /** Which the coordinators keep together; empty when there is one. */
  private final Optional<DecisionLog<?>> log;

  private final Shards shards;
  private final TwoPhaseRules rules;

  TwoPhaseDeployment(TwoPhaseConfig config, List<NodeId> servers, TwoPhaseRules rules) {
    this.config = config;
    this.coordinators = List.copyOf(servers.subList(0, config.coordinators()));
    this.log = DecisionLog.of(config, coordinators);
    this.shards = new Shards(servers.subList(config.coordinators(), servers.size()));
    this.rules = rules;
  }

  @Override
  public Node<TwoPhaseMessage> node(Context<TwoPhaseMessage> context) {
    return new TwoPhaseNode(context, coordinators, shards, config, rules);
  }

  @Override
  public void format(NodeId server, Disk disk) {
    if (coordinators.contains(server)) {
      log.ifPresent(kept -> kept.system().format(server, kept.disk(disk)));
    }
  }

  @Override
  public Client<TwoPhaseMessage, ?, ?> client(String service, Context<TwoPhaseMessage> context) {
    return new TransactionClient<>(
        context,
        coordinators,
        new TwoPhaseWire(),
        TwoPhaseWire.patience(config),
        Translation.of(service, TwoPhaseProtocol.NAME));
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    groups.put(COORDINATORS, coordinators);
    groups.put("participants", shards.participants());
    return groups;
  }

  @Override
  public List<Invariant> invariants() {
    List<Invariant> invariants =
        new ArrayList<>(TwoPhaseInvariants.of(TwoPhaseProtocol.NAME, log.isPresent()));
    log.ifPresent(kept -> invariants.addAll(kept.system().rulesInside()));
    return List.copyOf(invariants);
  }

  @Override
  public List<Sometimes> sometimes() {
    return List.of(
        new Sign<>(TwoPhaseProtocol.NAME + "/committed", true, Decided.class, Decided::commit),
        new Sign<>(TwoPhaseProtocol.NAME + "/aborted", false, Decided.class, it -> !it.commit()),
        new Sign<>(TwoPhaseProtocol.NAME + "/back-in-doubt", InDoubt.class));
  }

  /** One that coordinates alone follows nobody and leads nobody. */
  @Override
  public boolean mayLead(NodeId server) {
    return coordinators.contains(server);
  }

  /**
   * While a participant is down, transactions that need it wait, and those that hold keys there
   * make others wait. Coordinators may stop as far as their log goes on. No rule relies on time. A
   * disk must keep what it synced.
   */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(mayStop(), 0, new ClockAssumption.None(), false);
  }

  @Override
  public FaultBudget budget(String group) {
    return group.equals(COORDINATORS)
        ? budget()
        : new FaultBudget(0, 0, new ClockAssumption.None(), false);
  }

  private int mayStop() {
    return log.map(kept -> kept.system().budget().stopped()).orElse(0);
  }

  @Override
  public List<Timeout> timeouts() {
    List<Timeout> timeouts = new ArrayList<>(List.of(Waits.ofClients(config.clientRetry())));
    timeouts.add(Waits.ofVotes(config.patience()));
    log.ifPresent(kept ->
        kept.system().timeouts().stream()
            .filter(timeout -> timeout.waiting() == Timeout.Waiting.SERVERS)
            .forEach(timeouts::add));
    return List.copyOf(timeouts);
  }

  /**
   * In the calm, participants in doubt hear the decision when they ask next, and their keys are
   * free for whoever asks next. A transaction that others were in the way of keeps its age, so that
   * it is the oldest in the end. Before all that somebody has to lead the log.
   */
  @Override
  public Recovery recovery() {
    Duration wait = config.patience().plus(config.inquiry()).plus(config.clientRetry());
    Duration turn = Duration.ofNanos(config.backOff().max().toNanos()).plus(config.patience());
    Duration election = log.map(kept -> kept.system().recovery().bound()).orElse(Duration.ZERO);
    Recovery recovery =
        new Recovery(
            new Distribution.Constant(LATENCY),
            DiskSettings.DEFAULT.sync(),
            wait.multipliedBy(4).plusSeconds(1).plus(election),
            Duration.ZERO,
            turn,
            coordinators.size() - mayStop() + shards.participants().size(),
            Optional.empty());
    return recovery.restingWithin(config.patience().plus(config.inquiry()).multipliedBy(3));
  }
}
