package dev.faultline.protocols.mapreduce.job;

import java.util.Arrays;
import java.util.List;

/** The immutable output of an attempt, partitioned for each stage that reads it by a shuffle. */
public final class TaskOutput {
  private final List<KeyValue> records;
  private final long digest;
  private final List<Stage> children;

  /** For each child, the sorted pairs of a partition (high half) and the index of a record. */
  private final long[][] byPartition;

  TaskOutput(Stage stage, List<Stage> children, List<KeyValue> records) {
    this.records = List.copyOf(records);
    this.digest = stage.digest(records);
    this.children = children;
    this.byPartition = new long[children.size()][];
    Arrays.setAll(byPartition, child -> partition(children.get(child), records));
  }

  private static long[] partition(Stage child, List<KeyValue> records) {
    long[] pairs = new long[child.dependency() == StageDependency.SHUFFLE ? records.size() : 0];
    Arrays.setAll(
        pairs,
        i ->
            ((long) child.function().partition(records.get(i).key(), child.tasks()) << Integer.SIZE)
                | i);
    Arrays.sort(pairs);
    return pairs;
  }

  public List<KeyValue> records() {
    return records;
  }

  public long digest() {
    return digest;
  }

  /** Appends the records that a task of a child stage reads from this output. */
  public void addTo(List<KeyValue> input, Stage child, int partition) {
    if (child.dependency() == StageDependency.NARROW) {
      input.addAll(records);
      return;
    }
    long[] pairs = byPartition[children.indexOf(child)];
    int found = Arrays.binarySearch(pairs, (long) partition << Integer.SIZE);
    for (int i = found < 0 ? ~found : found;
        i < pairs.length && pairs[i] >> Integer.SIZE == partition;
        i++) {
      input.add(records.get((int) pairs[i]));
    }
  }
}
