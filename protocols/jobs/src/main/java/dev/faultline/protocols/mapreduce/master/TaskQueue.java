package dev.faultline.protocols.mapreduce.master;

import dev.faultline.protocols.blocks.placement.RackTopology;
import dev.faultline.protocols.mapreduce.TaskLocality;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of a stage that wait for a slot, oldest first and indexed by the location of their
 * input.
 */
final class TaskQueue {
  /**
   * An entry is valid while its task refers to it. Others are dropped when they reach the head of
   * an index.
   */
  static final class Entry {
    final TaskState task;
    final long since;

    private Entry(TaskState task, long since) {
      this.task = task;
      this.since = since;
    }
  }

  private final RackTopology racks;
  private final Queue<Entry> all = new ArrayDeque<>();
  private final Queue<Entry> failed = new ArrayDeque<>();

  // Never iterated.
  private final Map<Integer, Queue<Entry>> byWorker = new HashMap<>();
  private final Map<Integer, Queue<Entry>> byRack = new HashMap<>();

  private int size;

  TaskQueue(RackTopology racks) {
    this.racks = racks;
  }

  int size() {
    return size;
  }

  void add(TaskState task, int[] preferredWorkers, long now) {
    Entry entry = new Entry(task, now);
    task.queued = entry;
    size++;
    all.add(entry);
    if (task.failures > 0) {
      failed.add(entry);
    }
    for (int worker : preferredWorkers) {
      byWorker.computeIfAbsent(worker, key -> new ArrayDeque<>()).add(entry);
      byRack.computeIfAbsent(racks.rackOf(worker), key -> new ArrayDeque<>()).add(entry);
    }
  }

  void remove(TaskState task) {
    task.queued = null;
    size--;
  }

  @Nullable Entry oldest() {
    return head(all);
  }

  /** Returns the oldest task whose input is at least this near to a worker. */
  @Nullable Entry oldest(TaskLocality locality, int worker) {
    return switch (locality) {
      case NODE_LOCAL -> head(byWorker.get(worker));
      case RACK_LOCAL -> head(byRack.get(racks.rackOf(worker)));
      case OFF_RACK, NO_PREFERENCE -> oldest();
    };
  }

  @Nullable Entry oldestFailed() {
    return head(failed);
  }

  private static @Nullable Entry head(@Nullable Queue<Entry> index) {
    if (index == null) {
      return null;
    }
    while (!index.isEmpty() && index.element().task.queued != index.element()) {
      index.remove();
    }
    return index.peek();
  }
}
