package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.OutcomeFact;
import dev.faultline.protocols.transactions.commitment.RequestFact;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client is not told of a success if every attempt of its request was aborted.
 *
 * <p>A read-only transaction can succeed without a decision. So an attempt without one excuses any
 * success, even if it timed out in its read phase or was lost in a crash. Once an attempt has
 * committed anywhere, conflicts are left to {@link DecisionAgreementInvariant}.
 */
final class NoAcknowledgedAbortInvariant extends RootCauseInvariant {
  // Never iterated.
  private final Map<RequestId, Request> requests = new HashMap<>();
  private final Map<Txid, Request> attempts = new HashMap<>();

  private static final class Request {
    private final List<Txid> notAborted = new ArrayList<>(1);
    private boolean committed;
    private @Nullable Sighting abort;
    private @Nullable Sighting success;
  }

  NoAcknowledgedAbortInvariant(String protocol) {
    super(
        protocol + "/no-acknowledged-abort",
        "A client that is told of a success does not retry. If the transaction was aborted, its"
            + " changes are lost.",
        List.of(RequestFact.class, Decided.class, Finished.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return AtomicCommitFactSummarizer.end(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Attempted attempt -> {
        Request request = request(attempt);
        request.notAborted.add(attempt.id());
        attempts.put(attempt.id(), request);
      }
      case Answered answer when answer.tookEffect() -> {
        Request request = request(answer);
        request.success = verdicts.sighting();
        check(request, verdicts);
      }
      case OutcomeFact outcome -> decide(outcome, verdicts);
      default -> {}
    }
  }

  private Request request(RequestFact fact) {
    return requests.computeIfAbsent(
        new RequestId(fact.session(), fact.number()), id -> new Request());
  }

  private void decide(OutcomeFact outcome, Verdicts verdicts) {
    Request request = attempts.get(outcome.id());
    if (request == null) {
      return;
    }
    request.committed |= outcome.commit();
    if (outcome.commit() || !request.notAborted.remove(outcome.id())) {
      return;
    }
    // By id, so that `explore` does not tell the orders of the aborts apart.
    if (request.abort == null || outcome.id().compareTo(attempt(request.abort)) > 0) {
      request.abort = verdicts.sighting();
    }
    check(request, verdicts);
  }

  private static void check(Request request, Verdicts verdicts) {
    if (!request.committed
        && request.notAborted.isEmpty()
        && request.abort != null
        && request.success != null) {
      Answered answer = (Answered) request.success.fact();
      verdicts.violated(
          inOrder(request.success, request.abort),
          "request %d of %s was reported as successful, but %s was aborted, and no other attempt committed",
          answer.number(),
          answer.session().client(),
          attempt(request.abort));
    }
  }

  private static Txid attempt(Sighting abort) {
    return ((OutcomeFact) abort.fact()).id();
  }
}
