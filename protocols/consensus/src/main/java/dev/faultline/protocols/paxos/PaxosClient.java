package dev.faultline.protocols.paxos;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.client.FailoverRetryLoop;
import dev.faultline.protocols.paxos.PaxosMessage.Answer;
import dev.faultline.protocols.paxos.PaxosMessage.ClientRequest;
import dev.faultline.service.DecisionOperation;
import dev.faultline.service.DecisionOperation.Propose;
import dev.faultline.service.DecisionResult;
import dev.faultline.service.DecisionResult.Decided;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A Paxos client. It sends its value to any proposer, sticks with one that responds, and fails over
 * on a timeout, preferring proposers that have not timed out before. Retries are idempotent. An
 * outcome is never {@link Outcome.Failed}, because a lost request cannot be told from a lost
 * response.
 */
public final class PaxosClient implements Client<PaxosMessage, DecisionOperation, DecisionResult> {
  private final FailoverRetryLoop<PaxosMessage> retryLoop;
  private @Nullable ClientRequest open;
  private Consumer<Outcome<DecisionResult>> done = outcome -> {};

  public PaxosClient(Context<PaxosMessage> context, List<NodeId> proposers, Duration timeout) {
    this.retryLoop = new FailoverRetryLoop<>(context, proposers, timeout);
  }

  @Override
  public void start() {
    retryLoop.beginAnywhere();
  }

  @Override
  public void invoke(DecisionOperation operation, Consumer<Outcome<DecisionResult>> whenDone) {
    invoke(operation, Long.MAX_VALUE, new OperationLabels(), whenDone);
  }

  @Override
  public void invoke(
      DecisionOperation operation,
      long timeoutNanos,
      OperationLabels labels,
      Consumer<Outcome<DecisionResult>> whenDone) {
    done = whenDone;
    open =
        switch (operation) {
          case Propose(String key, String value) -> new ClientRequest(key, value);
        };
    retryLoop.ask(open, labels);
  }

  @Override
  public void receive(NodeId from, PaxosMessage message) {
    if (!(message instanceof Answer(String key, String proposed, String decided))) {
      return;
    }
    retryLoop.heard(from);
    if (open != null && open.equals(new ClientRequest(key, proposed))) {
      open = null;
      retryLoop.answered(from);
      done.accept(new Outcome.Ok<>(new Decided(decided)));
    }
  }

  @Override
  public View view() {
    return new View(open != null, retryLoop.server());
  }

  /**
   * The observable state of a client.
   *
   * @param waiting whether an operation is pending
   * @param proposer the proposer that it contacted last
   */
  public record View(boolean waiting, NodeId proposer) {}
}
