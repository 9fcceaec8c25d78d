package dev.faultline.protocols.tcc.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.OrderClientFactory;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.WorkflowDeployment;
import dev.faultline.protocols.tcc.TccConfig;
import dev.faultline.protocols.tcc.TccMessage;
import dev.faultline.protocols.tcc.TccNode;
import dev.faultline.protocols.tcc.TccRules;
import dev.faultline.protocols.tcc.invariants.TccInvariants;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;

/** Deploys the coordinator and the servers of the services. */
final class TccDeployment extends WorkflowDeployment<TccMessage, TccConfig> {
  private final TccRules rules;

  TccDeployment(TccConfig config, List<NodeId> servers, TccRules rules) {
    super(TccProtocol.NAME, "coordinator", config, servers, Plan::atOnce);
    this.rules = rules;
  }

  @Override
  public Node<TccMessage> node(Context<TccMessage> context) {
    return new TccNode(context, first(), config, plan, places(), rules);
  }

  @Override
  public Client<TccMessage, ?, ?> client(String service, Context<TccMessage> context) {
    return OrderClientFactory.client(
        context, first(), config.clientRetry(), TccMessage.Submit::new, TccMessage.Answer.class);
  }

  @Override
  public List<Invariant> invariants() {
    return TccInvariants.of(TccProtocol.NAME, plan, config.initialBalance());
  }

  @Override
  protected boolean runsLateSteps() {
    return false;
  }

  @Override
  public List<Sometimes> sometimes() {
    return List.of(
        new FactCoverageGoal<>(
            TccProtocol.NAME + "/confirmed", true, Ended.class, Ended::completed),
        new FactCoverageGoal<>(
            TccProtocol.NAME + "/cancelled", false, Ended.class, it -> !it.completed()),
        new FactCoverageGoal<>(
            TccProtocol.NAME + "/empty-cancel", false, Undone.class, it -> it.shift().isEmpty()));
  }

  /**
   * Returns the recovery phase. Its time limit assumes that every request is retried within the
   * maximum backoff. An order that waits for other reservations times out, and orphaned
   * reservations are released when they expire. A new order also waits until slow services have
   * cleared their backlog.
   */
  @Override
  public Recovery recovery() {
    Duration waits = config.clientRetry().plus(longestStep()).plus(config.retry().max());
    Duration usual = waits.multipliedBy(2).plusMillis(200);
    Duration rest = usual.plus(config.expires().multipliedBy(2));
    return withDurations(usual.plus(BACKLOG), rest, Duration.ZERO);
  }
}
