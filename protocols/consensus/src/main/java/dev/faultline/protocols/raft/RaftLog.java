package dev.faultline.protocols.raft;

import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.raft.Change.NewEntry;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.trace.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Figure 2's {@code log[]}: in memory, and written through to disk. The first index is 1, until a
 * snapshot takes the place of the beginning (section 7).
 */
final class RaftLog {
  private final WriteAheadLog<Change> wal;
  private final Cluster cluster;
  private final RaftRules rules;
  private final Consumer<Fact> report;

  /** Those after {@link #snapshotIndex}. */
  private final ArrayList<Entry> entries = new ArrayList<>();

  private long snapshotIndex;
  private long snapshotTerm;
  private long truncations;
  private long durableIndex;

  /**
   * @param cluster learns of the configurations in the log
   */
  RaftLog(WriteAheadLog<Change> wal, Cluster cluster, RaftRules rules, Consumer<Fact> report) {
    this.wal = wal;
    this.cluster = cluster;
    this.rules = rules;
    this.report = report;
  }

  /**
   * The log's end at some moment.
   *
   * @param truncations how often the log had been cut by then
   */
  record Mark(long index, long truncations) {}

  /** Entries up to here are in the snapshot and not in the log; 0 without a snapshot. */
  long snapshotIndex() {
    return snapshotIndex;
  }

  long lastIndex() {
    return snapshotIndex + entries.size();
  }

  /** The term of the last entry; 0 when there is none. */
  long lastTerm() {
    return termAt(lastIndex());
  }

  /** Is there an entry at an index, outside the snapshot? */
  boolean holds(long index) {
    return index > snapshotIndex && index <= lastIndex();
  }

  /** The term of the entry at an index; 0 when there is none, or none any more. */
  long termAt(long index) {
    if (index == snapshotIndex) {
      return snapshotTerm;
    }
    return holds(index) ? entry(index).term() : 0;
  }

  Entry entry(long index) {
    return entries.get(place(index));
  }

  private int place(long index) {
    return (int) (index - snapshotIndex) - 1;
  }

  /** Entries up to here are known to be on stable storage. */
  long durableIndex() {
    return durableIndex;
  }

  /**
   * Up to {@code limit} entries from an index on; none when the log ends before it.
   *
   * @param index none either when this one is in the snapshot
   */
  List<Entry> from(long index, int limit) {
    int start = place(index);
    int end = Math.min(entries.size(), start + limit);
    return start < 0 || start >= end ? List.of() : List.copyOf(entries.subList(start, end));
  }

  /** The first index after the snapshot that holds the same term as this one. */
  long firstIndexOfTermAt(long index) {
    long first = index;
    while (holds(first - 1) && termAt(first - 1) == termAt(index)) {
      first--;
    }
    return first;
  }

  /**
   * The last index below a limit that holds no newer term than this, as far as the log goes back; 0
   * when there is none.
   */
  long lastIndexNotNewer(long term, long limit) {
    long last = Math.min(limit - 1, lastIndex());
    while (holds(last) && termAt(last) > term) {
      last--;
    }
    return last;
  }

  void append(Entry entry) {
    long previousTerm = lastTerm();
    entries.add(entry);
    wal.append(new NewEntry(lastIndex(), entry));
    report.accept(new Appended(lastIndex(), entry.term(), previousTerm, entry.command()));
    noteConfiguration(entry);
  }

  /** Removes entries to make room for others; the disk learns of it from the next one. */
  void truncateFrom(long index) {
    cut(index);
    truncations++;
    durableIndex = Math.min(durableIndex, index - 1);
    report.accept(new Truncated(index));
    cluster.truncateFrom(index);
  }

  /**
   * A snapshot takes the place of the beginning. What the log holds after it stays.
   *
   * @return those entries
   */
  List<Entry> compact(long index) {
    snapshotTerm = termAt(index);
    entries.subList(0, place(index) + 1).clear();
    snapshotIndex = index;
    cluster.compact(index);
    return List.copyOf(entries);
  }

  /**
   * A snapshot takes the place of everything.
   *
   * @param term before the next entry
   */
  void replaceBy(Snapshot snapshot, long term) {
    entries.clear();
    truncations++;
    durableIndex = 0;
    snapshotIndex = snapshot.lastIndex();
    snapshotTerm = term;
    cluster.replaceBy(
        snapshot.lastIndex(),
        new Cluster.Placed(snapshot.configurationIndex(), snapshot.configuration()));
  }

  /** So many entries, or fewer, come back from the disk. */
  void expect(long count) {
    entries.ensureCapacity(Math.toIntExact(count));
  }

  /** Takes an entry back from the disk. */
  void replay(long index, Entry entry) {
    cut(index);
    cluster.truncateFrom(index);
    entries.add(entry);
    noteConfiguration(entry);
  }

  private void noteConfiguration(Entry entry) {
    if (entry.command() instanceof Configuration configuration) {
      cluster.append(lastIndex(), configuration);
    }
  }

  private void cut(long index) {
    if (index <= lastIndex()) {
      entries.subList(place(index), entries.size()).clear();
    }
  }

  Mark mark() {
    return new Mark(lastIndex(), truncations);
  }

  /** Everything up to a mark became durable. */
  void durableTo(Mark mark) {
    if (rules.isStillThere(mark.truncations(), truncations)) {
      durableIndex = Math.max(durableIndex, mark.index());
    }
  }
}
