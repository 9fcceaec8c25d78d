package dev.faultline.protocols.consensus;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.consensus.ConsensusMessage.WithClient;
import dev.faultline.protocols.paxos.PaxosClient;
import dev.faultline.service.DecisionOperation;
import dev.faultline.service.DecisionResult;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A {@link PaxosClient} that wraps its messages for the protocol {@code consensus}. */
public final class ConsensusClient
    implements Client<ConsensusMessage, DecisionOperation, DecisionResult> {
  private final PaxosClient client;

  public ConsensusClient(
      Context<ConsensusMessage> context, List<NodeId> servers, Duration timeout) {
    client = new PaxosClient(context.embed(WithClient::new), servers, timeout);
  }

  @Override
  public void start() {
    client.start();
  }

  @Override
  public void invoke(DecisionOperation operation, Consumer<Outcome<DecisionResult>> whenDone) {
    client.invoke(operation, whenDone);
  }

  @Override
  public void receive(NodeId from, ConsensusMessage message) {
    if (message instanceof WithClient(var inner)) {
      client.receive(from, inner);
    }
  }

  @Override
  public PaxosClient.View view() {
    return client.view();
  }
}
