package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.DurableNode;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.FoundDamage;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** A server: the coordinator, or a participant. */
public final class TwoPhaseNode extends DurableNode<TwoPhaseMessage> {
  /**
   * @param coordinators the servers that can coordinate; the others are participants
   */
  public TwoPhaseNode(
      Context<TwoPhaseMessage> context,
      List<NodeId> coordinators,
      Shards shards,
      TwoPhaseConfig config,
      TwoPhaseRules rules,
      InquiryBackOff backOff) {
    super(
        context,
        coordinators.contains(context.self())
            ? coordinator(DecisionLog.of(config, coordinators), context, shards, config, rules)
            : new Participant(
                context,
                coordinators,
                config,
                rules,
                backOff,
                WorkflowTransactionMapper.of(config, shards.participants())),
        FoundDamage::new);
  }

  private static Role<TwoPhaseMessage> coordinator(
      Optional<DecisionLog<?>> log,
      Context<TwoPhaseMessage> context,
      Shards shards,
      TwoPhaseConfig config,
      TwoPhaseRules rules) {
    return log.<Role<TwoPhaseMessage>>map(
            each -> new ReplicatedCoordinator<>(context, each, shards, config, rules))
        .orElseGet(() -> new LocalCoordinator(context, shards, config, rules));
  }
}
