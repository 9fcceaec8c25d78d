package dev.faultline.history;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Collects the operations of a run. */
public final class History {
  private final List<Operation> operations = new ArrayList<>();

  /** Adds an operation that starts now and returns the id to pass to {@link #end}. */
  public int start(NodeId client, long process, Record operation, long intended, long invoked) {
    int id = operations.size();
    operations.add(
        new Operation(
            id, client, process, operation, new Outcome.Unknown<>(), intended, invoked, invoked));
    return id;
  }

  /** Records the outcome of an operation and returns the completed operation. */
  public Operation end(int id, Outcome<?> outcome, long now) {
    Operation started = operations.get(id);
    Operation ended =
        new Operation(
            started.id(),
            started.client(),
            started.process(),
            started.operation(),
            outcome,
            started.intended(),
            started.invoked(),
            now);
    operations.set(id, ended);
    return ended;
  }

  /** Replaces the open operation that has the same id with this completed one. */
  public void end(Operation ended) {
    operations.set(Math.toIntExact(ended.id()), ended);
  }

  public int size() {
    return operations.size();
  }

  /** Returns all operations in order of invocation. */
  public List<Operation> operations() {
    return List.copyOf(operations);
  }
}
