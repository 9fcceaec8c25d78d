package dev.faultline.protocols.primarybackup;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import java.util.ArrayList;
import java.util.List;

/** What a server must not forget: its epoch, its data, and the latest entries that led to it. */
final class ReplicaLog {
  private final WriteAheadLog<Change> wal;
  private final int length;
  private final Data data = new Data();
  private final List<Entry> entries = new ArrayList<>();

  /** What comes before the first of the entries. */
  private Position start = Position.START;

  private long epoch;
  private long untilCheckpoint;

  private sealed interface Change {
    record Entered(long epoch) implements Change {}

    record Appended(Entry entry) implements Change {}

    record Checkpoint(long epoch, Snapshot snapshot) implements Change {}
  }

  /** Keeps from {@code length} entries to twice as many. */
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

  /** The larger a snapshot, the later the next one: their cost for each write stays the same. */
  private void checkpoint(Snapshot snapshot) {
    wal.startAfresh(new Change.Checkpoint(epoch, snapshot));
    untilCheckpoint = Math.max(length, snapshot.pairs().size() + snapshot.sessions().size());
  }

  /** Earlier epochs are refused from now on. */
  void enter(long later) {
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

  Data data() {
    return data;
  }

  Snapshot snapshot() {
    return data.snapshot(end());
  }

  Position end() {
    return entries.isEmpty() ? start : entries.getLast().position();
  }

  /** Is it a position of this log, and all that follows still kept? */
  boolean continues(Position position) {
    long offset = position.index() - start.index();
    return (offset > 0 && offset <= entries.size())
        ? entries.get((int) offset - 1).position().equals(position)
        : start.equals(position);
  }

  /** What follows a position that it {@link #continues}. */
  List<Entry> after(Position position, int most) {
    int from = (int) (position.index() - start.index());
    return entries.subList(from, Math.min(entries.size(), from + most));
  }
}
