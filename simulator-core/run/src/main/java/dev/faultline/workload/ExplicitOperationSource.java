package dev.faultline.workload;

import dev.faultline.history.Operation;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Optional;
import java.util.Queue;

/** The explicit operations of one client, in order of time. */
final class ExplicitOperationSource implements OperationSource {
  private final Queue<PlannedOperation> operations;

  ExplicitOperationSource(Collection<PlannedOperation> operations) {
    this.operations = new ArrayDeque<>(operations);
  }

  @Override
  public long next(long lastEnded) {
    PlannedOperation next = operations.peek();
    return next == null ? NEVER : Math.max(lastEnded, next.at().toNanos());
  }

  @Override
  public Record operation(Optional<Operation> last) {
    return operations.remove().operation();
  }

  @Override
  public boolean isClosedLoop() {
    return false;
  }
}
