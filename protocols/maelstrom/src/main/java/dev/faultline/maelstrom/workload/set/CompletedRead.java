package dev.faultline.maelstrom.workload.set;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A read that returned a result. */
record CompletedRead(Operation operation, Elements elements) {
  /** Returns those of a history, in the order of their completion. */
  static List<CompletedRead> in(List<Operation> history) {
    List<CompletedRead> reads = new ArrayList<>();
    for (Operation operation : history) {
      if (operation.outcome() instanceof Outcome.Ok<?>(Elements elements)) {
        reads.add(new CompletedRead(operation, elements));
      }
    }
    reads.sort(Comparator.comparingLong(read -> read.operation().completed()));
    return reads;
  }
}
