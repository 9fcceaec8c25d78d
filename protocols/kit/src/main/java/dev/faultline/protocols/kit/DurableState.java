package dev.faultline.protocols.kit;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.values.Require;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * State that survives crashes: a {@link WriteAheadLog} of changes, with compaction. A snapshot is a
 * list of changes that rebuilds the state from nothing. It is written as one record, and the
 * records before it are dropped once it is durable, so a crash at any moment leaves a complete log.
 *
 * @param <C> a change: an immutable record
 */
@API(status = API.Status.STABLE)
public final class DurableState<C> implements StableLog<C> {
  private final WriteAheadLog<Object> log;
  private final int compactEvery;
  private final Consumer<C> apply;
  private final Supplier<List<C>> snapshot;

  /** Changes that are in the log and not yet applied; a snapshot must include them. */
  private final Deque<C> unapplied = new ArrayDeque<>();

  private long sinceSnapshot;

  private record Snapshot(List<?> changes) {}

  /**
   * Opens the log of a disk. Call {@link #recover} before anything else.
   *
   * @param compactEvery the number of changes from one snapshot to the next; 0 for no compaction
   * @param apply updates the state in memory; it also runs during recovery, so it must send nothing
   * @param snapshot returns changes that rebuild the current state when applied to the initial one
   */
  public DurableState(Disk disk, int compactEvery, Consumer<C> apply, Supplier<List<C>> snapshot) {
    Require.atLeast(0, "compactEvery", compactEvery);
    this.log = new WriteAheadLog<>(disk);
    this.compactEvery = compactEvery;
    this.apply = apply;
    this.snapshot = snapshot;
  }

  /**
   * Applies the latest snapshot and the changes after it. They may not be durable until the next
   * sync, so use {@link #whenDurable} before revealing them.
   *
   * @throws LostWriteException if the disk lost a record that was synced
   */
  @SuppressWarnings("unchecked") // Only changes and snapshots of changes are written.
  public void recover() throws LostWriteException {
    List<Object> changes = new ArrayList<>();
    log.recover(entry -> {
      if (entry instanceof Snapshot(List<?> all)) {
        changes.clear(); // A crash can leave the records that the snapshot replaces.
        changes.addAll(all);
        sinceSnapshot = 0;
      } else {
        changes.add(entry);
        sinceSnapshot++;
      }
    });
    changes.forEach(change -> apply.accept((C) change));
  }

  /** Applies a change now and appends it to the log. It is durable after the next sync. */
  @Override
  public void append(C change) {
    apply.accept(change);
    write(change);
  }

  /**
   * Appends a change and syncs. Once it is durable, applies it and runs the action. A change that
   * is {@linkplain #append appended} meanwhile is applied before it, but replayed after it, so the
   * two must commute.
   */
  public void commit(C change, Runnable action) {
    unapplied.add(change);
    write(change);
    log.sync(() -> {
      apply.accept(unapplied.remove());
      action.run();
    });
  }

  private void write(C change) {
    log.append(change);
    if (compactEvery > 0 && ++sinceSnapshot >= compactEvery) {
      sinceSnapshot = 0;
      log.compact(
          new Snapshot(Stream.concat(snapshot.get().stream(), unapplied.stream()).toList()));
    }
  }

  /** Runs an action in a later handler, once all changes so far are durable. */
  @Override
  public void sync(Runnable action) {
    log.sync(action);
  }

  /** Runs an action once all changes so far are durable; immediately if they are already. */
  public void whenDurable(Runnable action) {
    log.whenDurable(action);
  }

  /** Returns whether all changes so far are durable. */
  public boolean isDurable() {
    return log.isDurable();
  }

  /** Returns the number of records in the log. A snapshot counts as one. */
  public long size() {
    return log.size();
  }

  /** Returns the underlying log, for code that can only sync a {@link WriteAheadLog}. */
  @API(status = API.Status.INTERNAL)
  public WriteAheadLog<?> wal() {
    return log;
  }
}
