package dev.faultline.protocols.transactions;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds out from facts when the transactions of clients' operations committed. */
public final class CommitTimes {
  /** A fact that a client sent a request. */
  public interface Request {
    Session session();

    long number();
  }

  /** A fact that a transaction began for a client's request. */
  public interface Attempt {
    Session session();

    long number();

    Object id();
  }

  /** A fact that shows the outcome of a transaction. */
  public interface Decision {
    Object id();

    boolean commit();
  }

  private record Invocation(NodeId client, long time) {}

  // None of the maps is iterated.
  private final Map<Invocation, List<RequestId>> requests = new HashMap<>();
  private final Map<Object, RequestId> attempts = new HashMap<>();
  private final Map<RequestId, Long> commits = new HashMap<>();

  void on(Fact fact, long time) {
    switch (fact) {
      case Request request ->
          requests
              .computeIfAbsent(
                  new Invocation(request.session().client().machine(), time),
                  first -> new ArrayList<>(1))
              .add(new RequestId(request.session(), request.number()));
      case Attempt attempt ->
          attempts.put(attempt.id(), new RequestId(attempt.session(), attempt.number()));
      // Participants count too, because a coordinator may crash before it reports its decision.
      case Decision decision when decision.commit() -> committed(decision.id(), time);
      default -> {}
    }
  }

  private void committed(Object id, long time) {
    RequestId request = attempts.remove(id);
    if (request != null) {
      commits.putIfAbsent(request, time);
    }
  }

  /** Returns the time of the commit by the id of the operation, for those that committed. */
  Map<Long, Long> of(List<Operation> history) {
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
