package dev.faultline.protocols.twophase.system;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.FactCoverageGoal;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.disk.DiskSettings;
import dev.faultline.figures.MetricCollector;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepTimeoutCollector;
import dev.faultline.protocols.business.WorkflowConfigWarnings;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.UnevenPlacementFinder;
import dev.faultline.protocols.orders.OrdersService;
import dev.faultline.protocols.transactions.BankService;
import dev.faultline.protocols.transactions.TransactionMapper;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedReadOnly;
import dev.faultline.protocols.transactions.commitment.InDoubtTimeCollector;
import dev.faultline.protocols.transactions.commitment.LockWaitCollector;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.TransactionClient;
import dev.faultline.protocols.twophase.DecisionLog;
import dev.faultline.protocols.twophase.InquiryBackOff;
import dev.faultline.protocols.twophase.TwoPhaseClientCodec;
import dev.faultline.protocols.twophase.TwoPhaseConfig;
import dev.faultline.protocols.twophase.TwoPhaseMessage;
import dev.faultline.protocols.twophase.TwoPhaseNode;
import dev.faultline.protocols.twophase.TwoPhaseRules;
import dev.faultline.protocols.twophase.WorkflowTransactionMapper;
import dev.faultline.protocols.twophase.invariants.TwoPhaseInvariants;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.ConsistencyGuarantees;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunDependentDeployment;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Deploys coordinators and participants.
 *
 * @param placesOrders whether the run's clients use the workflow, if there is one
 */
record TwoPhaseDeployment(
    DeploymentSpec<TwoPhaseMessage> spec,
    TwoPhaseConfig config,
    TwoPhaseRules rules,
    List<NodeId> coordinators,
    Shards shards,
    Optional<WorkflowTransactionMapper> workflow,
    boolean placesOrders)
    implements DeclaredDeployment<TwoPhaseMessage>,
        RunDependentDeployment,
        ConsistencyGuarantees,
        StateView.Provider,
        MetricCollector.Provider,
        DiagnosticProvider {
  private static final Duration LATENCY = Duration.ofMillis(1);

  /**
   * Creates the deployment. No participant may stop, because transactions that need it would block
   * and hold their locks. As many coordinators may stop as their replicated log tolerates. Safety
   * does not depend on time.
   */
  static TwoPhaseDeployment of(TwoPhaseConfig config, List<NodeId> servers, TwoPhaseRules rules) {
    return of(config, servers, rules, InquiryBackOff.NONE, /* placesOrders= */ true);
  }

  private static TwoPhaseDeployment of(
      TwoPhaseConfig config,
      List<NodeId> servers,
      TwoPhaseRules rules,
      InquiryBackOff backOff,
      boolean placesOrders) {
    List<NodeId> coordinators = List.copyOf(servers.subList(0, config.coordinators()));
    Optional<DecisionLog<?>> log = DecisionLog.of(config, coordinators);
    Shards shards = new Shards(servers.subList(config.coordinators(), servers.size()));
    Function<Context<TwoPhaseMessage>, Node<TwoPhaseMessage>> node =
        context -> new TwoPhaseNode(context, coordinators, shards, config, rules, backOff);
    Optional<WorkflowTransactionMapper> workflow =
        WorkflowTransactionMapper.of(config, shards.participants());
    int mayStop = log.map(replicated -> replicated.system().budget().stopped()).orElse(0);
    DeploymentSpec<TwoPhaseMessage> spec =
        new DeploymentSpec<TwoPhaseMessage>(TwoPhaseProtocol.NAME)
            .role("coordinators", coordinators, mayStop, node)
            .role("participants", shards.participants(), 0, node)
            .leaders(coordinators)
            .invariants(() -> TwoPhaseInvariants.of(TwoPhaseProtocol.NAME, log.isPresent()))
            .goal(() ->
                new FactCoverageGoal<>(
                    TwoPhaseProtocol.NAME + "/committed", true, Decided.class, Decided::commit))
            .goal(() ->
                new FactCoverageGoal<>(
                    TwoPhaseProtocol.NAME + "/aborted", false, Decided.class, it -> !it.commit()))
            .maySee("back-in-doubt", InDoubt.class)
            .maySee("read-only-vote", VotedReadOnly.class)
            .timeouts(
                List.of(Waits.ofClients(config.clientRetry()), Waits.ofVotes(config.timeout())))
            .recovery(() -> {
              Recovery usual = recovery(config, backOff, log, servers.size() - mayStop);
              return workflow.map(own -> withSteps(usual, own)).orElse(usual);
            });
    workflow.ifPresent(own -> spec.timeouts(stepTimeouts(own)));
    log.ifPresent(replicated ->
        spec.invariants(() -> replicated.system().rulesInside())
            .timeouts(
                replicated.system().timeouts().stream()
                    .filter(timeout -> timeout.waiting() == Timeout.Waiting.SERVERS)
                    .toList())
            .format((server, disk) -> {
              if (coordinators.contains(server)) {
                replicated.system().format(server, replicated.disk(disk));
              }
            }));
    return new TwoPhaseDeployment(
        spec, config, rules, coordinators, shards, workflow, placesOrders);
  }

  @Override
  public Deployment<?> forRun(RunSettings run) {
    InquiryBackOff backOff =
        run.service()
            .map(time -> Duration.ofNanos(time.sample(RandomValues.atQuantile(0.5))))
            .map(median -> new InquiryBackOff(median, shards.participants().size()))
            .orElse(InquiryBackOff.NONE);
    List<NodeId> servers =
        Stream.concat(coordinators.stream(), shards.participants().stream()).toList();
    return of(config, servers, rules, backOff, TwoPhaseProtocol.placesOrders(run));
  }

  /**
   * Adds the services of a workflow, and a single coordinator as its orchestrator, so that the
   * faults of a saga's scenario keep their targets.
   */
  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = DeclaredDeployment.super.groups();
    workflow.ifPresent(own -> {
      groups.putAll(own.places().groups());
      if (coordinators.size() == 1) {
        groups.putIfAbsent("orchestrator", coordinators);
      }
    });
    return groups;
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    MetricCollector inDoubt = new InDoubtTimeCollector(warmUpNanos, durationNanos);
    // Only the steps of a workflow report their locks.
    return workflow.isPresent() && placesOrders
        ? List.of(new WorkflowMetricCollector(warmUpNanos, durationNanos), inDoubt)
        : List.of(inDoubt);
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    List<DiagnosticCollector> collectors =
        new ArrayList<>(LockWaitCollector.of(config.locks(), warmUpNanos, durationNanos));
    collectors.add(new SoleParticipantCollector(warmUpNanos, durationNanos));
    workflow.ifPresent(
        own -> collectors.add(new StepTimeoutCollector(own.plan(), /* runsLateSteps= */ false)));
    return collectors;
  }

  @Override
  public List<List<NodeId>> initialPlacement(Topology topology) {
    return List.of(coordinators);
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    List<ConfigProblem> misfits =
        new ArrayList<>(
            workflow
                .filter(own -> !run.replayed())
                .map(own ->
                    WorkflowConfigWarnings.ofSlowSteps(
                        own.plan(), own.stepTimeout(), "stepTimeout"))
                .orElse(List.of()));
    new UnevenPlacementFinder(run.nodes(), run.placement().sites())
        .describe(coordinators)
        .map(excess ->
            new ConfigProblem(
                "replicas",
                "the coordinator has "
                    + excess
                    + "; it runs on the first servers, so put those in different failure domains",
                false))
        .ifPresent(misfits::add);
    return misfits;
  }

  @Override
  public Client<TwoPhaseMessage, ?, ?> client(String service, Context<TwoPhaseMessage> context) {
    return new TransactionClient<>(
            context,
            coordinators,
            new TwoPhaseClientCodec(),
            TwoPhaseClientCodec.timeouts(config),
            translation(service))
        .withParticipants(service, shards);
  }

  private TransactionMapper<?, ?> translation(String service) {
    return workflow.isPresent() && service.equals(OrdersService.NAME)
        ? workflow.get()
        : TransactionMapper.of(service, TwoPhaseProtocol.NAME);
  }

  /**
   * Under snapshot isolation a bank is still serializable: a transfer writes every account that it
   * reads, which rules out write skew (Fekete et al., TODS 2005).
   */
  @Override
  public List<ConsistencyModel> guarantees(String service) {
    ConsistencyModel level = config.isolation().guarantee();
    boolean isSerializable =
        service.equals(BankService.NAME)
            && level.implies(ConsistencyModel.STRONG_SNAPSHOT_ISOLATION);
    return List.of(isSerializable ? ConsistencyModel.STRICT_SERIALIZABLE : level);
  }

  @Override
  public boolean isLinearizable(String service) {
    return guarantees(service).contains(ConsistencyModel.STRICT_SERIALIZABLE);
  }

  /**
   * Returns the recovery phase. Its time limit allows for the replicated log to elect a leader, and
   * for in-doubt participants to learn the decision at their next inquiry, which may follow the
   * longest back-off, and release their locks. A retried transaction keeps its age, so it
   * eventually becomes the oldest. First-committer-wins ignores age, but aborts a transaction only
   * if another has committed.
   */
  private static Recovery recovery(
      TwoPhaseConfig config, InquiryBackOff backOff, Optional<DecisionLog<?>> log, int required) {
    Duration wait = config.timeout().plus(config.inquiry()).plus(config.clientRetry());
    Duration turn = config.backOff().max().plus(config.timeout());
    Duration election =
        log.map(replicated -> replicated.system().recovery().bound()).orElse(Duration.ZERO);
    Recovery recovery =
        new Recovery(
            new Distribution.Constant(LATENCY),
            DiskSettings.DEFAULT.sync(),
            wait.multipliedBy(4).plusSeconds(1).plus(election),
            Duration.ZERO,
            turn,
            required,
            Optional.empty());
    Duration rest = config.timeout().plus(config.inquiry()).multipliedBy(3);
    return recovery
        .delayedBy(backOff.longestPause())
        .restingWithin(rest.plus(backOff.longestPause()));
  }

  /**
   * Extends the recovery phase for a workflow. An attempt, and one that a coordinator left behind,
   * may hold its locks until the transaction timeout, and orders may have to take turns.
   */
  private static Recovery withSteps(Recovery usual, WorkflowTransactionMapper workflow) {
    Duration attempt = workflow.transactionTimeout();
    return usual
        .delayedBy(attempt.multipliedBy(2))
        .withTurn(usual.turn().plus(attempt))
        .withCatchUp(attempt)
        .restingWithin(usual.rest().plus(attempt.multipliedBy(2)));
  }

  private static List<Timeout> stepTimeouts(WorkflowTransactionMapper workflow) {
    List<Step> steps = workflow.plan().steps();
    return steps.stream()
        .map(step ->
            Waits.ofPeer(
                step.within().isPresent()
                    ? "steps[" + steps.indexOf(step) + "].within"
                    : "stepTimeout",
                workflow.plan().limit(step, workflow.stepTimeout()),
                "orders time out before a step can complete"))
        .distinct()
        .toList();
  }

  @Override
  public StateView stateView(Shapes shapes) {
    return new TwoPhaseStateView(shapes);
  }
}
