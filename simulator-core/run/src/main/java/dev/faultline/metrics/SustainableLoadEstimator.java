package dev.faultline.metrics;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates whether an overloaded client would have kept up with less load, by replaying a subset
 * of its operations with the latencies observed at the time.
 */
final class SustainableLoadEstimator {
  private final List<Long> due = new ArrayList<>();
  private final List<Operation> started = new ArrayList<>();
  private long longestWait;

  /** Records an operation's scheduled time, in virtual nanoseconds; calls must be in time order. */
  void due(long time) {
    due.add(time);
  }

  /** Records a started operation; calls must be in time order. */
  void started(Operation operation) {
    started.add(operation);
    longestWait = Math.max(longestWait, operation.invoked() - operation.intended());
  }

  int count() {
    return due.size();
  }

  /** Returns whether the client could have kept up with a share, in (0, 1], of its operations. */
  boolean canSustain(double share) {
    int last = 0;
    long free = 0;
    long lastFailureTime = -1;
    for (int i = 0; i < due.size(); i++) {
      long time = due.get(i);
      if (!isSampled(share, i)) {
        continue;
      }
      long start = Math.max(time, free);
      if (start - time > longestWait) {
        if (lastFailureTime < time) {
          return false;
        }
        continue;
      }
      while (last + 1 < started.size() && started.get(last + 1).invoked() <= start) {
        last++;
      }
      Operation then = started.get(last);
      free = Math.max(then.completed(), start + taken(Math.min(last + 1, started.size() - 1)));
      lastFailureTime = then.outcome() instanceof Outcome.Ok<?> ? lastFailureTime : free;
    }
    return true;
  }

  private long taken(int index) {
    return started.get(index).completed() - started.get(index).invoked();
  }

  /** Returns whether an operation is in a pseudo-random sample, which includes all smaller ones. */
  private static boolean isSampled(double share, int index) {
    return (Hash.mix(index + 1L) >>> 11) * 0x1p-53 < share;
  }
}
