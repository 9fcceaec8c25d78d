package dev.faultline.protocols.transactions.commitment;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds out from facts when the transactions of clients' operations committed. */
public final class CommitTimes {
  private record Invocation(NodeId client, long time) {}

  // None of the maps is iterated.
  private final Map<Invocation, List<RequestId>> requests = new HashMap<>();
  private final Map<Txid, RequestId> attempts = new HashMap<>();
  private final Map<RequestId, Long> commits = new HashMap<>();

  public void on(Fact fact, long time) {
    switch (fact) {
      case RequestStarted(Session session, long number) ->
          requests
              .computeIfAbsent(
                  new Invocation(session.client().machine(), time), first -> new ArrayList<>(1))
              .add(new RequestId(session, number));
      case Attempted(Session session, long number, Txid id) ->
          attempts.put(id, new RequestId(session, number));
      case Decided decided when decided.commit() -> committed(decided.id(), time);
      // A coordinator may crash after it has recorded a decision, and before it reports it.
      case Finished finished when finished.commit() -> committed(finished.id(), time);
      default -> {}
    }
  }

  private void committed(Txid id, long time) {
    RequestId request = attempts.remove(id);
    if (request != null) {
      commits.putIfAbsent(request, time);
    }
  }

  /** Returns the time of the commit by the id of the operation, for those that committed. */
  public Map<Long, Long> of(List<Operation> history) {
    Map<Long, Long> times = new HashMap<>();
    Map<Invocation, Integer> matched = new HashMap<>();
    for (Operation operation : history) {
      // Only an operation that was never sent fails.
      if (operation.outcome() instanceof Outcome.Failed) {
        continue;
      }
      Invocation invocation = new Invocation(operation.client().machine(), operation.invoked());
      List<RequestId> started = requests.getOrDefault(invocation, List.of());
      int index = matched.merge(invocation, 1, Integer::sum) - 1;
      Long time = index < started.size() ? commits.get(started.get(index)) : null;
      if (time != null) {
        times.put(operation.id(), time);
      }
    }
    return times;
  }
}
