package dev.faultline.protocols.cache.invariants;

import dev.faultline.check.Ending;
import dev.faultline.check.FactObserver;
import dev.faultline.check.Validation;
import dev.faultline.check.Violation;
import dev.faultline.history.History;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.cache.CacheFact.DatabaseCalled;
import dev.faultline.protocols.cache.CacheFact.DatabaseReturned;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Applies a check to the history of the operations that passed the cache and reached the store. */
public final class DatabaseHistoryCheck implements Validation, FactObserver {
  private final Validation check;
  private final History history = new History();
  private final Map<RequestId, Integer> open = new LinkedHashMap<>();

  /** The logical processes of each client that have no open operation. */
  private final Map<Session, Deque<Long>> idle = new HashMap<>();

  private long processes;

  public DatabaseHistoryCheck(Validation check) {
    this.check = check;
  }

  @Override
  public String name() {
    return "database/" + check.name();
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    if (fact instanceof DatabaseCalled(RequestId id, Record operation)) {
      long process = idleProcesses(id).isEmpty() ? processes++ : idleProcesses(id).pop();
      open.put(id, history.start(node, process, operation, time, time));
    } else if (fact instanceof DatabaseReturned(RequestId id, Outcome<Object> outcome)) {
      Operation ended = history.end(Objects.requireNonNull(open.remove(id)), outcome, time);
      if (!(outcome instanceof Outcome.Unknown)) {
        idleProcesses(id).push(ended.process());
      }
    }
  }

  private Deque<Long> idleProcesses(RequestId id) {
    return idle.computeIfAbsent(id.session(), session -> new ArrayDeque<>());
  }

  @Override
  public Judgement judge(Ending run) {
    open.values().forEach(id -> history.end(id, new Outcome.Unknown<>(), run.end()));
    Judgement result =
        check.judge(
            new Ending(
                history.operations(), run.duration(), run.end(), run.messages(), run.syncs()));
    return new Judgement(
        result.verdict(),
        result.evaluations(),
        result.why(),
        result.violation().map(this::renamed));
  }

  /** Leaves out the operations, because their ids are not those of the run's history. */
  private Violation renamed(Violation violation) {
    return new Violation(
        name(),
        violation.message(),
        violation.time(),
        Violation.AT_THE_END,
        List.of(),
        Optional.empty());
  }
}
