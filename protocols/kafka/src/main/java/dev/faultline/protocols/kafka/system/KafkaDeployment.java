package dev.faultline.protocols.kafka.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.disk.Disk;
import dev.faultline.fault.AddPartitions;
import dev.faultline.fault.ReadinessProbe;
import dev.faultline.figures.MetricCollector;
import dev.faultline.node.Context;
import dev.faultline.order.Administrator;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.MemberSessionExpired;
import dev.faultline.protocols.kafka.KafkaFact.PartitionChanged;
import dev.faultline.protocols.kafka.KafkaFact.PositionReset;
import dev.faultline.protocols.kafka.KafkaFact.SendFailed;
import dev.faultline.protocols.kafka.KafkaFact.TransactionTimedOut;
import dev.faultline.protocols.kafka.KafkaFact.Truncated;
import dev.faultline.protocols.kafka.admin.AdminNode;
import dev.faultline.protocols.kafka.broker.BrokerNode;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.BrokerConfig;
import dev.faultline.protocols.kafka.config.ClientConfig;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.config.KafkaConfigWarnings;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.consumer.ConsumerNode;
import dev.faultline.protocols.kafka.controller.ControllerNode;
import dev.faultline.protocols.kafka.invariants.ConfiguredGuarantees;
import dev.faultline.protocols.kafka.invariants.KafkaInvariants;
import dev.faultline.protocols.kafka.log.LogRecord.GroupOffset;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metrics.KafkaMetricCollector;
import dev.faultline.protocols.kafka.metrics.RunConditions;
import dev.faultline.protocols.kafka.producer.ProducerNode;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.logs.LogKind;
import dev.faultline.protocols.logs.LogSettings;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.simulation.RunDependentDeployment;
import dev.faultline.simulation.RunRequirements;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.capability.PartitionedTopics;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The brokers, controllers, consumers and producers of one cluster. */
public final class KafkaDeployment
    implements DeclaredDeployment<KafkaMessage>,
        MetricCollector.Provider,
        DiagnosticProvider,
        RunRequirements,
        RunDependentDeployment,
        PartitionedTopics {
  /** An assumed time for a broker to handle a request that it serves from the page cache. */
  private static final Duration BROKER_SERVICE_TIME = Duration.ofNanos(100_000);

  private static final int SNAPSHOT_EVERY = 32;
  private static final Duration RECOVERY_LATENCY = Duration.ofMillis(1);

  /** How often each timeout may pass in the recovery, as elections and rebalances repeat. */
  private static final int RECOVERY_ROUNDS = 4;

  /** Allows for fetching, processing and committing each record of a backlog by itself. */
  private static final Duration CATCH_UP = Duration.ofMillis(20);

  /** The random bits that a sampler reads as a quantile of about 1 - 1e-6. */
  private static final long TAIL_BITS = RandomValues.atQuantile(1 - 0x1.0p-20);

  private final KafkaClusterSetup setup;
  private final ResolvedClusterConfig plan;
  private final RunConditions conditions;
  private final InnerLog quorum;
  private final DeploymentSpec<KafkaMessage> spec = new DeploymentSpec<>(KafkaProtocol.NAME);

  public KafkaDeployment(KafkaClusterSetup setup) {
    this(setup, RunConditions.CALM);
  }

  private KafkaDeployment(KafkaClusterSetup setup, RunConditions conditions) {
    this.conditions = conditions;
    this.setup = setup;
    this.plan = setup.plan();
    Duration timeout = setup.broker().controllerQuorumFetchTimeout();
    DurationRange election =
        new DurationRange(timeout, timeout.plus(setup.broker().controllerQuorumElectionTimeout()));
    this.quorum =
        new InnerLog(
            LogKind.RAFT, new LogSettings(election, SNAPSHOT_EVERY, timeout), plan.controllers());
    int spareReplicas =
        plan.topics().stream().mapToInt(KafkaDeployment::spareReplicas).min().orElseThrow();
    spec.role(
            ResolvedClusterConfig.BROKERS.name(),
            plan.brokers(),
            spareReplicas,
            context ->
                plan.controllers().contains(context.self())
                    ? new CombinedNode(context, setup, quorum)
                    : new BrokerNode(context, setup))
        .role(
            ResolvedClusterConfig.CONTROLLERS.name(),
            plan.controllers(),
            spareControllers(),
            context -> new ControllerNode(context, setup, quorum))
        .client(context -> new ProducerNode(context, setup))
        .leaders(setup.layout().brokers())
        .timeouts(
            List.of(
                new Timeout(
                    "delivery.timeout.ms",
                    setup.config().producer().deliveryTimeout(),
                    Timeout.Waiting.CLIENTS,
                    1,
                    "sends expire before they can be acknowledged")))
        .invariants(() -> KafkaInvariants.of(setup))
        .mustSee("acknowledged", Acknowledged.class)
        .goal(() ->
            new FactCoverageGoal<>(
                "kafka/leader-changed", false, BecameLeader.class, leader -> leader.epoch() > 0))
        .goal(() ->
            new FactCoverageGoal<>(
                "kafka/below-min-isr",
                false,
                PartitionChanged.class,
                change -> !change.state().elr().isEmpty()))
        .maySee("truncated", Truncated.class)
        .maySee("send-failed", SendFailed.class)
        .maySee("transaction-timed-out", TransactionTimedOut.class)
        .maySee("member-expired", MemberSessionExpired.class)
        .goal(() ->
            new FactCoverageGoal<>(
                "kafka/position-reset",
                false,
                PositionReset.class,
                reset -> reset.from() != GroupOffset.NONE));
    if (!plan.consumers().isEmpty()) {
      spec.role(
          ResolvedClusterConfig.CONSUMERS.name(),
          plan.consumers(),
          plan.consumers().size(),
          this::consumer);
    }
  }

  /** The layout is built again, because racks, spares and added partitions change it. */
  @Override
  public KafkaDeployment forRun(RunSettings run) {
    ClusterLayout layout = new ClusterLayout(plan, RunEnvironmentResolver.of(plan, run));
    return new KafkaDeployment(
        new KafkaClusterSetup(layout, setup.rules()), RunConditions.of(plan, run));
  }

  public KafkaClusterSetup setup() {
    return setup;
  }

  /** The admin node exists only in runs that need it, because it adds events. */
  @Override
  public Optional<Function<Context<KafkaMessage>, Administrator<KafkaMessage>>> administrator() {
    return setup.layout().environment().hasAdminCommands()
        ? Optional.of(context -> new AdminNode(context, setup))
        : Optional.empty();
  }

  @Override
  public void requireValid(AddPartitions command) {
    plan.requireExpandable(command.topic(), command.to());
  }

  @Override
  public String groupOfSpares() {
    return ResolvedClusterConfig.BROKERS.name();
  }

  @Override
  public ReadinessProbe readinessProbe() {
    return new InSyncReadinessProbe(setup.layout());
  }

  /** A broker with a new disk copies its replicas again. A controller's log is tied to its disk. */
  @Override
  public FaultBudget budget() {
    int replicas =
        plan.topics().stream().mapToInt(ResolvedTopicConfig::replicationFactor).min().orElseThrow();
    return withWipes(DeclaredDeployment.super.budget(), replicas - 1);
  }

  @Override
  public FaultBudget budget(String group) {
    FaultBudget budget = DeclaredDeployment.super.budget(group);
    return group.equals(ResolvedClusterConfig.CONTROLLERS.name()) ? withWipes(budget, 0) : budget;
  }

  private static FaultBudget withWipes(FaultBudget budget, int wiped) {
    return new FaultBudget(
        budget.stopped(), wiped, budget.clocks(), budget.diskDamage(), budget.timing());
  }

  private static int spareReplicas(ResolvedTopicConfig topic) {
    return topic.replicationFactor() - topic.minInSync();
  }

  private int spareControllers() {
    return (plan.controllers().size() - 1) / 2;
  }

  @Override
  public Duration nominalServiceTime(NodeId server) {
    return setup.layout().brokers().contains(server) ? BROKER_SERVICE_TIME : Duration.ZERO;
  }

  @Override
  public List<ReplicaSet> replicaSets() {
    ClusterLayout layout = setup.layout();
    return Stream.concat(
            Stream.of(new ReplicaSet(plan.controllers(), spareControllers())),
            layout.partitions().stream()
                .filter(each -> !layout.replicas(each).isEmpty())
                .map(each ->
                    new ReplicaSet(layout.replicas(each), spareReplicas(layout.topic(each)))))
        .distinct()
        .toList();
  }

  private ConsumerNode consumer(Context<KafkaMessage> context) {
    ResolvedConsumerGroup group =
        plan.groups().stream()
            .filter(each -> each.members().contains(context.self()))
            .findFirst()
            .orElseThrow();
    return new ConsumerNode(context, setup, group);
  }

  @Override
  public DeploymentSpec<KafkaMessage> spec() {
    return spec;
  }

  @Override
  public void format(NodeId server, Disk disk) {
    if (plan.brokers().contains(server)) {
      BrokerNode.format(disk);
    }
    if (plan.controllers().contains(server)) {
      quorum.format(server, disk);
    }
  }

  @Override
  public void formatSpare(Disk disk) {
    BrokerNode.format(disk);
  }

  @Override
  public boolean needsTcp() {
    return true;
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    return Stream.concat(
            KafkaConfigWarnings.misfits(plan, run).stream(),
            ReplicaPlacementCheck.of(setup.layout(), run.placement().sites()).stream())
        .toList();
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return conditions.knownDifferences();
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(
        new KafkaMetricCollector(setup.layout(), conditions, warmUpNanos, durationNanos));
  }

  /** Every server restarts, because a partition may have to wait for its last known leader. */
  @Override
  public Recovery recovery() {
    Duration writes = writeBound();
    Duration groups =
        total(plan.groups().stream().flatMap(this::groupTimeouts)).multipliedBy(RECOVERY_ROUNDS);
    Duration processing =
        total(plan.groups().stream().map(ConfiguredGuarantees::meanProcessingTime))
            .multipliedBy(RECOVERY_ROUNDS);
    int servers =
        plan.brokers().size()
            + (plan.isCombined() ? 0 : plan.controllers().size())
            + plan.consumers().size();
    return new Recovery(new Distribution.Constant(RECOVERY_LATENCY), writes, servers)
        .withCatchUp(CATCH_UP.plus(processing))
        .restingWithin(writes.plus(groups));
  }

  private Duration writeBound() {
    Duration election = quorum.system().recovery().bound();
    Duration timeouts = total(writeTimeouts()).multipliedBy(RECOVERY_ROUNDS);
    Duration bound = areRecordsTooLarge() ? election : election.plus(timeouts);
    // Violations quote the bound.
    return Duration.ofSeconds(bound.toSeconds() + Integer.signum(bound.toNanosPart()));
  }

  /** Returns whether no send can succeed, however long the recovery waits. */
  private boolean areRecordsTooLarge() {
    int bytes = setup.config().recordBytes();
    return !setup.config().producer().acceptsRecordOf(bytes)
        || (setup.config().producer().acks() != Acks.NONE
            && plan.inputs().stream().allMatch(topic -> topic.limits().maxRecords(bytes) == 0));
  }

  private Stream<Duration> writeTimeouts() {
    BrokerConfig broker = setup.broker();
    ProducerConfig producer = setup.config().producer();
    return Stream.of(
        broker.brokerSessionTimeout(),
        broker.replicaLagTimeMax(),
        broker.replicaSocketTimeout(),
        broker.replicaFetchBackoff(),
        Duration.ofNanos(setup.config().leaderChange().sampler().sample(TAIL_BITS)),
        broker.requestTimeout(),
        broker.transactionAbortTimedOutTransactionCleanupInterval(),
        producer.transactionTimeout(),
        producer.linger(),
        // With aborts of 50%, 32 transactions in a row abort with a probability below 1e-9.
        setup.config().commitInterval().multipliedBy(32 / RECOVERY_ROUNDS),
        reconnection(producer));
  }

  private Stream<Duration> groupTimeouts(ResolvedConsumerGroup group) {
    ConsumerConfig consumer = group.consumer();
    return Stream.of(
        consumer.sessionTimeout(),
        consumer.maxPollInterval(),
        consumer.defaultApiTimeout(),
        consumer.fetchMaxWait(),
        setup.layout().environment().finalPartitions().isEmpty()
            ? Duration.ZERO
            : consumer.metadataMaxAge(),
        Collections.max(
            List.of(
                setup.broker().groupConsumerSessionTimeout(),
                setup.broker().groupConsumerAssignmentInterval())),
        setup.broker().groupInitialRebalanceDelay(),
        reconnection(consumer));
  }

  private static Duration reconnection(ClientConfig client) {
    return total(
        Stream.of(
            client.requestTimeout(),
            client.socketConnectionSetupTimeout(),
            client.retryBackoffMax(),
            client.reconnectBackoffMax()));
  }

  private static Duration total(Stream<Duration> times) {
    return times.reduce(Duration.ZERO, Duration::plus);
  }
}
