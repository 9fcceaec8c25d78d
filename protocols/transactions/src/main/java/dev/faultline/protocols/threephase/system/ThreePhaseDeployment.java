package dev.faultline.protocols.threephase.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.disk.DiskSettings;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.threephase.ThreePhaseConfig;
import dev.faultline.protocols.threephase.ThreePhaseFact.TookOver;
import dev.faultline.protocols.threephase.ThreePhaseMessage;
import dev.faultline.protocols.threephase.ThreePhaseNode;
import dev.faultline.protocols.threephase.ThreePhaseRules;
import dev.faultline.protocols.threephase.ThreePhaseWire;
import dev.faultline.protocols.threephase.invariants.ThreePhaseInvariants;
import dev.faultline.protocols.transactions.Translation;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.TransactionClient;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** A server without keys that clients ask first, and participants, which can coordinate too. */
final class ThreePhaseDeployment implements Deployment<ThreePhaseMessage> {
  private static final Duration LATENCY = Duration.ofMillis(1);
  private static final String COORDINATORS = "coordinators";

  private final ThreePhaseConfig config;
  private final List<NodeId> servers;
  private final Shards shards;
  private final ThreePhaseRules rules;

  ThreePhaseDeployment(ThreePhaseConfig config, List<NodeId> servers, ThreePhaseRules rules) {
    this.config = config;
    this.servers = List.copyOf(servers);
    this.shards = new Shards(servers.subList(1, servers.size()));
    this.rules = rules;
  }

  @Override
  public Node<ThreePhaseMessage> node(Context<ThreePhaseMessage> context) {
    return new ThreePhaseNode(context, servers, shards, config, rules);
  }

  @Override
  public Client<ThreePhaseMessage, ?, ?> client(
      String service, Context<ThreePhaseMessage> context) {
    return new TransactionClient<>(
        context,
        servers,
        new ThreePhaseWire(),
        ThreePhaseWire.patience(config),
        Translation.of(service, ThreePhaseProtocol.NAME));
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    groups.put(COORDINATORS, List.of(servers.getFirst()));
    groups.put("participants", shards.participants());
    return groups;
  }

  /** Whoever misses the coordinator of a transaction takes over, and that one only. */
  @Override
  public boolean mayLead(NodeId server) {
    return false;
  }

  @Override
  public List<Invariant> invariants() {
    return ThreePhaseInvariants.of(ThreePhaseProtocol.NAME);
  }

  @Override
  public List<Sometimes> sometimes() {
    return List.of(
        new Sign<>(ThreePhaseProtocol.NAME + "/committed", true, Decided.class, Decided::commit),
        new Sign<>(ThreePhaseProtocol.NAME + "/aborted", false, Decided.class, it -> !it.commit()),
        new Sign<>(ThreePhaseProtocol.NAME + "/took-over", TookOver.class),
        new Sign<>(ThreePhaseProtocol.NAME + "/back-in-doubt", InDoubt.class));
  }

  /** Whoever dies, others finish what it coordinated; but its keys are gone until it is back. */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(1, 0, config.heartbeats().clocks(), false, config.heartbeats().timing());
  }

  @Override
  public FaultBudget budget(String group) {
    FaultBudget whole = budget();
    return group.equals(COORDINATORS)
        ? whole
        : new FaultBudget(0, 0, whole.clocks(), whole.diskDamage(), whole.timing());
  }

  @Override
  public List<Timeout> timeouts() {
    return List.of(Waits.ofClients(config.clientRetry()), Waits.ofVotes(config.patience()));
  }

  /**
   * In the calm, servers that came back keep silent until all have missed them, participants in
   * doubt hear the decision when they ask next, and their keys are free for whoever asks next.
   */
  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public Recovery recovery() {
    Duration doubt = config.silence().multipliedBy(4).plus(config.patience().multipliedBy(2));
    Duration turn = Duration.ofNanos(config.backOff().max().toNanos()).plus(config.patience());
    Recovery recovery =
        new Recovery(
            new Distribution.Constant(LATENCY),
            DiskSettings.DEFAULT.sync(),
            doubt.plus(config.clientRetry().multipliedBy(4)).plusSeconds(1),
            Duration.ZERO,
            turn,
            servers.size(),
            Optional.empty());
    return recovery.restingWithin(doubt.multipliedBy(2));
  }
}
