package dev.faultline.protocols.saga.system;

import dev.faultline.check.Invariant;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.business.OrderClientFactory;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.WorkflowDeployment;
import dev.faultline.protocols.saga.SagaConfig;
import dev.faultline.protocols.saga.SagaMessage;
import dev.faultline.protocols.saga.SagaNode;
import dev.faultline.protocols.saga.SagaRules;
import dev.faultline.protocols.saga.invariants.SagaInvariants;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;

/** Deploys the orchestrator and the servers of the services. */
final class SagaDeployment extends WorkflowDeployment<SagaMessage, SagaConfig> {
  private final SagaRules rules;

  SagaDeployment(SagaConfig config, List<NodeId> servers, SagaRules rules) {
    super(SagaProtocol.NAME, "orchestrator", config, servers, Plan::new);
    this.rules = rules;
  }

  @Override
  public Node<SagaMessage> node(Context<SagaMessage> context) {
    return new SagaNode(context, first(), config, plan, places(), rules);
  }

  @Override
  public Client<SagaMessage, ?, ?> client(String service, Context<SagaMessage> context) {
    return OrderClientFactory.client(
        context, first(), config.clientRetry(), SagaMessage.Submit::new, SagaMessage.Answer.class);
  }

  @Override
  public List<Invariant> invariants() {
    return SagaInvariants.of(SagaProtocol.NAME, plan, config.initialBalance());
  }

  /**
   * Returns the recovery phase. Its time limit assumes that every request is retried within the
   * maximum backoff, and that steps run in sequence and may be compensated. A new order also waits
   * until slow services have cleared their backlog.
   */
  @Override
  public Recovery recovery() {
    Duration waits = config.retry().max().plus(longestStep()).plus(config.clientRetry());
    Duration usual = waits.multipliedBy(2).plus(stepByStep(plan));
    if (config.hasProbedSteps()) {
      usual = usual.plus(config.retry().max()); // the backoff after a probe has found a loss
    }
    return withDurations(usual.plus(BACKLOG), usual, failingToUndo(config.attempts()));
  }
}
