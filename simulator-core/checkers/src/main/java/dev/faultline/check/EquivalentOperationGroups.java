package dev.faultline.check;

import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Groups the operations of a partition that have the same request and the same outcome. */
final class EquivalentOperationGroups {
  /** For each completed operation, the first one that is equal to it. */
  private final int[] first;

  private final List<int[]> unknown;

  EquivalentOperationGroups(HistoryPartition<?, ?, ?> partition) {
    first = new int[partition.completed()];
    Map<List<?>, Integer> firsts = new HashMap<>();
    for (int i = 0; i < first.length; i++) {
      Operation operation = partition.at(i);
      // A part of an operation cannot swap places, because the next part must follow it.
      boolean continues = i + 1 < first.length && partition.at(i + 1).id() == operation.id();
      Integer known =
          continues
              ? null
              : firsts.putIfAbsent(List.of(operation.operation(), operation.outcome()), i);
      first[i] = known == null ? i : known;
    }
    Map<Record, List<Integer>> groups = new LinkedHashMap<>();
    for (int i = first.length; i < partition.size(); i++) {
      groups.computeIfAbsent(partition.at(i).operation(), request -> new ArrayList<>()).add(i);
    }
    unknown =
        groups.values().stream().map(group -> group.stream().mapToInt(i -> i).toArray()).toList();
  }

  /** Returns whether two completed operations are equal. */
  boolean areEqual(int one, int other) {
    return first[one] == first[other];
  }

  /** Returns the groups with an unknown outcome; they and their members are by invocation. */
  List<int[]> unknown() {
    return unknown;
  }
}
