package dev.faultline.protocols.primarybackup;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import java.util.ArrayList;
import java.util.List;

/** A replica's durable state: its epoch, its data, and the most recent log entries. */
final class ReplicaLog {
  private final WriteAheadLog<Change> wal;
  private final int length;
  private final ReplicaData data = new ReplicaData();
  private final List<Entry> entries = new ArrayList<>();

  /** The position just before the first retained entry. */
  private Position start = Position.START;

  private long epoch;
  private long untilCheckpoint;

  private sealed interface Change {
    record Entered(long epoch) implements Change {}

    record Appended(Entry entry) implements Change {}

    record Checkpoint(long epoch, Snapshot snapshot) implements Change {}
  }

  /** Creates a log that retains between {@code length} entries and twice as many. */
  ReplicaLog(Disk disk, int length) {
    wal = new WriteAheadLog<>(disk);
    this.length = length;
    untilCheckpoint = length;
  }

  void recover() throws LostWriteException {
    wal.recover(this::apply);
  }

  private void apply(Change change) {
    untilCheckpoint--;
    switch (change) {
      case Change.Entered(long entered) -> epoch = entered;
      case Change.Appended(Entry entry) -> add(entry);
      case Change.Checkpoint(long entered, Snapshot snapshot) -> {
        epoch = entered;
        restore(snapshot);
      }
    }
  }

  private void add(Entry entry) {
    entry.write().ifPresent(write -> data.execute(write, entry.position()));
    entries.add(entry);
    if (entries.size() >= 2 * length) {
      start = entries.get(length - 1).position();
      entries.subList(0, length).clear();
    }
  }

  private void restore(Snapshot snapshot) {
    data.restore(snapshot);
    entries.clear();
    start = snapshot.end();
  }

  private void write(Change change) {
    apply(change);
    wal.append(change);
    if (untilCheckpoint <= 0) {
      checkpoint(snapshot());
    }
  }

  /** Compacts the log. The interval grows with the snapshot, for a constant amortized cost. */
  private void checkpoint(Snapshot snapshot) {
    wal.compact(new Change.Checkpoint(epoch, snapshot));
    untilCheckpoint = Math.max(length, snapshot.pairs().size() + snapshot.sessions().size());
  }

  /** Advances to a later epoch, so that earlier ones are rejected from now on. */
  void advanceEpoch(long later) {
    if (later > epoch) {
      write(new Change.Entered(later));
    }
  }

  void append(Entry entry) {
    write(new Change.Appended(entry));
  }

  void install(Snapshot snapshot) {
    restore(snapshot);
    checkpoint(snapshot);
  }

  void whenDurable(Runnable action) {
    wal.whenDurable(action);
  }

  long epoch() {
    return epoch;
  }

  ReplicaData data() {
    return data;
  }

  Snapshot snapshot() {
    return data.snapshot(end());
  }

  Position end() {
    return entries.isEmpty() ? start : entries.getLast().position();
  }

  /** Returns whether the position is in this log, and all later entries are still retained. */
  boolean canResumeFrom(Position position) {
    long offset = position.index() - start.index();
    return (offset > 0 && offset <= entries.size())
        ? entries.get((int) offset - 1).position().equals(position)
        : start.equals(position);
  }

  /** Returns up to {@code limit} entries after a position that {@link #canResumeFrom} accepts. */
  List<Entry> after(Position position, int limit) {
    int from = (int) (position.index() - start.index());
    return entries.subList(from, Math.min(entries.size(), from + limit));
  }
}
