package dev.faultline.explore.prefix;

import dev.faultline.disk.CrashOutcome;
import dev.faultline.disk.DiskListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The writes of one incarnation that a schedule counts as unsynced. They include those that are
 * durable already, as long as the callback of their sync has not run.
 */
final class UnsyncedWrites implements DiskListener {
  private final Consumer<String> onFailure;

  /** The store of each write, oldest first. */
  private final Queue<String> writes = new ArrayDeque<>();

  /** For each pending sync, how many writes the incarnation had made before it. */
  private final Queue<Long> syncs = new ArrayDeque<>();

  private final SortedMap<String, Integer> lost = new TreeMap<>();
  private final List<String> torn = new ArrayList<>();
  private long synced;

  UnsyncedWrites(Consumer<String> onFailure) {
    this.onFailure = onFailure;
  }

  @Override
  public void written(String store) {
    writes.add(store);
  }

  @Override
  public void syncRequested() {
    syncs.add(synced + writes.size());
  }

  void completeSync() {
    for (long covered = syncs.remove(); synced < covered; synced++) {
      writes.remove();
    }
  }

  @Override
  public void lost(String store, int count, boolean isTorn) {
    lost.put(store, count);
    if (isTorn) {
      torn.add(store);
    }
  }

  @Override
  public void failed(String how) {
    onFailure.accept(how);
  }

  /** Returns what the end of the incarnation has left of them. */
  CrashOutcome outcome() {
    SortedMap<String, Integer> keep = new TreeMap<>();
    writes.forEach(store -> keep.merge(store, 1, Integer::sum));
    keep.replaceAll((store, count) -> count - lost.getOrDefault(store, 0));
    keep.values().removeIf(count -> count <= 0);
    return new CrashOutcome(keep, torn);
  }
}
