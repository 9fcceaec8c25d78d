package dev.faultline.protocols.choreography.system;

import dev.faultline.check.Invariant;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.business.OrderClientFactory;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.WorkflowDeployment;
import dev.faultline.protocols.choreography.ChoreographyConfig;
import dev.faultline.protocols.choreography.ChoreographyMessage;
import dev.faultline.protocols.choreography.ChoreographyNode;
import dev.faultline.protocols.choreography.ChoreographyRules;
import dev.faultline.protocols.choreography.invariants.ChoreographyInvariants;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;

/** Deploys the broker and the servers of the services. */
final class ChoreographyDeployment
    extends WorkflowDeployment<ChoreographyMessage, ChoreographyConfig> {
  private final ChoreographyRules rules;

  ChoreographyDeployment(ChoreographyConfig config, List<NodeId> servers, ChoreographyRules rules) {
    super(ChoreographyProtocol.NAME, "broker", config, servers, Plan::new);
    this.rules = rules;
  }

  @Override
  public Node<ChoreographyMessage> node(Context<ChoreographyMessage> context) {
    return new ChoreographyNode(context, first(), config, plan, places(), rules);
  }

  @Override
  public Client<ChoreographyMessage, ?, ?> client(
      String service, Context<ChoreographyMessage> context) {
    return OrderClientFactory.client(
        context,
        frontend(),
        config.clientRetry(),
        ChoreographyMessage.Submit::new,
        ChoreographyMessage.Answer.class);
  }

  @Override
  public List<Invariant> invariants() {
    return ChoreographyInvariants.of(ChoreographyProtocol.NAME, plan, config.initialBalance());
  }

  /**
   * Returns the server of the first step, which serves clients and follows each order to its end.
   */
  @Override
  protected NodeId frontend() {
    return places().of(plan.steps().getFirst().at());
  }

  /**
   * Returns the recovery phase. Its time limit assumes that every event is resent within the
   * maximum backoff or {@code clientRetry}, and that steps run in sequence and may be compensated.
   */
  @Override
  public Recovery recovery() {
    Duration retries = config.retry().max().multipliedBy(1L + config.attempts());
    Duration bound =
        retries
            .plus(longestStep().multipliedBy(2))
            .plus(config.clientRetry().multipliedBy(3))
            .plus(stepByStep(plan));
    return withDurations(bound, bound.multipliedBy(2), failingToUndo(config.attempts()));
  }
}
