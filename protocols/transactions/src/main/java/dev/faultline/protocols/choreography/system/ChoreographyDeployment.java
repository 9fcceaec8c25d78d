package dev.faultline.protocols.choreography.system;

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
import dev.faultline.protocols.choreography.ChoreographyConfig;
import dev.faultline.protocols.choreography.ChoreographyMessage;
import dev.faultline.protocols.choreography.ChoreographyNode;
import dev.faultline.protocols.choreography.ChoreographyRules;
import dev.faultline.protocols.choreography.invariants.ChoreographyInvariants;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;

/** Deploys the broker and the servers of the services. */
final class ChoreographyDeployment extends ShopDeployment<ChoreographyMessage> {
  static final String BROKER = "broker";

  private final ChoreographyConfig config;
  private final Plan plan;
  private final ChoreographyRules rules;

  ChoreographyDeployment(
      ChoreographyConfig config, Plan plan, List<NodeId> servers, ChoreographyRules rules) {
    super(BROKER, servers, config.services(), config.clientRetry(), config.retry());
    this.config = config;
    this.plan = plan;
    this.rules = rules;
  }

  @Override
  public Node<ChoreographyMessage> node(Context<ChoreographyMessage> context) {
    return new ChoreographyNode(context, first(), config, plan, places(), rules);
  }

  @Override
  public Client<ChoreographyMessage, ?, ?> client(
      String service, Context<ChoreographyMessage> context) {
    return OrdersRpc.client(
        context,
        frontend(),
        config.clientRetry(),
        ChoreographyMessage.Submit::new,
        ChoreographyMessage.Answer.class);
  }

  @Override
  public List<Invariant> invariants() {
    return ChoreographyInvariants.of(ChoreographyProtocol.NAME, plan, config.opening());
  }

  @Override
  public List<Sometimes> sometimes() {
    return List.of(
        new Sign<>(ChoreographyProtocol.NAME + "/completed", true, Ended.class, Ended::completed),
        new Sign<>(
            ChoreographyProtocol.NAME + "/undone", false, Ended.class, it -> !it.completed()),
        new Sign<>(ChoreographyProtocol.NAME + "/set-aside", CannotUndo.class),
        new Sign<>(ChoreographyProtocol.NAME + "/resumed", Resumed.class));
  }

  /**
   * Returns the server of the first step, which serves clients and follows each order to its end.
   */
  private NodeId frontend() {
    return places().of(plan.steps().getFirst().at());
  }

  @Override
  public List<Timeout> timeouts() {
    return withStepLimits(super.timeouts(), plan, config.patience(), frontend());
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
   * Returns the recovery phase. Its time limit assumes that every event is resent within the
   * maximum backoff or {@code clientRetry}, and that steps run in sequence and may be compensated.
   */
  @Override
  public Recovery recovery(Semantics semantics) {
    Duration step = longestStep(plan, config.patience(), semantics);
    Duration bound =
        config
            .retry()
            .max()
            .multipliedBy(1L + config.attempts())
            .plus(step.multipliedBy(2))
            .plus(config.clientRetry().multipliedBy(3))
            .plus(stepByStep(plan));
    return withDurations(
        recovery(bound, bound.multipliedBy(2), failingToUndo(plan, config.attempts(), semantics)),
        plan);
  }
}
