package dev.faultline.maelstrom.workload.ids;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ids of a run.
 *
 * @param duplicates one for each id that was returned more than once, in the order of the first
 *     repetitions
 */
record IdAnalysis(long attempted, long acknowledged, List<Duplicate> duplicates) {
  /** A request that returned an id. */
  record Reply(Operation operation, GeneratedId id) {}

  /** The first two requests that returned an id. */
  record Duplicate(Reply first, Reply second) {}

  static IdAnalysis of(List<Operation> history) {
    Map<String, Reply> firstById = new HashMap<>();
    Map<String, Duplicate> duplicates = new LinkedHashMap<>();
    long acknowledged = 0;
    for (Operation operation : history) {
      if (operation.outcome() instanceof Outcome.Ok<?>(GeneratedId id)) {
        acknowledged++;
        Reply reply = new Reply(operation, id);
        Reply first = firstById.putIfAbsent(id.json(), reply);
        if (first != null) {
          duplicates.putIfAbsent(id.json(), new Duplicate(first, reply));
        }
      }
    }
    long attempted = history.stream().filter(MaelstromWorkload::wasInvoked).count();
    return new IdAnalysis(attempted, acknowledged, List.copyOf(duplicates.values()));
  }
}
