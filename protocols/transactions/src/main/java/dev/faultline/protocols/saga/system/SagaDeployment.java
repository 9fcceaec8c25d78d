package dev.faultline.protocols.saga.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.OrdersRpc;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ShopDeployment;
import dev.faultline.protocols.saga.SagaConfig;
import dev.faultline.protocols.saga.SagaMessage;
import dev.faultline.protocols.saga.SagaNode;
import dev.faultline.protocols.saga.SagaRules;
import dev.faultline.protocols.saga.invariants.SagaInvariants;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;

/** Deploys the orchestrator and the servers of the services. */
final class SagaDeployment extends ShopDeployment<SagaMessage> {
  static final String ORCHESTRATOR = "orchestrator";
  private static final Duration BACKLOG = Duration.ofSeconds(10);

  private final SagaConfig config;
  private final Plan plan;
  private final SagaRules rules;

  SagaDeployment(SagaConfig config, Plan plan, List<NodeId> servers, SagaRules rules) {
    super(ORCHESTRATOR, servers, config.services(), config.clientRetry(), config.retry());
    this.config = config;
    this.plan = plan;
    this.rules = rules;
  }

  @Override
  public Node<SagaMessage> node(Context<SagaMessage> context) {
    return new SagaNode(context, first(), config, plan, places(), rules);
  }

  @Override
  public Client<SagaMessage, ?, ?> client(String service, Context<SagaMessage> context) {
    return OrdersRpc.client(
        context, first(), config.clientRetry(), SagaMessage.Submit::new, SagaMessage.Answer.class);
  }

  @Override
  public List<Invariant> invariants() {
    return SagaInvariants.of(SagaProtocol.NAME, plan, config.opening());
  }

  @Override
  public List<Sometimes> sometimes() {
    return List.of(
        new Sign<>(SagaProtocol.NAME + "/completed", true, Ended.class, Ended::completed),
        new Sign<>(SagaProtocol.NAME + "/undone", false, Ended.class, it -> !it.completed()),
        new Sign<>(SagaProtocol.NAME + "/set-aside", CannotUndo.class),
        new Sign<>(SagaProtocol.NAME + "/resumed", Resumed.class));
  }

  @Override
  public List<Timeout> timeouts() {
    return withStepLimits(super.timeouts(), plan, config.patience(), first());
  }

  @Override
  public List<Misfit> misfits(RunSettings run) {
    return run.replayed() ? List.of() : slowSteps(plan, config.patience());
  }

  @Override
  public Recovery recovery() {
    return recovery(Semantics.CURRENT);
  }

  /**
   * Returns the recovery phase. Its time limit assumes that every request is retried within the
   * maximum backoff, and that steps run in sequence and may be compensated. A new order also waits
   * until slow services have cleared their backlog.
   */
  @Override
  public Recovery recovery(Semantics semantics) {
    Duration step = longestStep(plan, config.patience(), semantics);
    Duration usual =
        config
            .retry()
            .max()
            .multipliedBy(2)
            .plus(step.multipliedBy(2))
            .plus(config.clientRetry().multipliedBy(2))
            .plus(stepByStep(plan));
    return withDurations(
        recovery(usual.plus(BACKLOG), usual, failingToUndo(plan, config.attempts(), semantics)),
        plan);
  }
}
