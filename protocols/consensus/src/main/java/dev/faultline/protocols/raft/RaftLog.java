package dev.faultline.protocols.raft;

import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.raft.ClusterMembership.IndexedConfiguration;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.raft.WalRecord.NewEntry;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.trace.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Figure 2's {@code log[]}: in memory, and written through to disk. The first index is 1, until a
 * snapshot replaces a prefix (section 7).
 *
 * <p>Its assertions hold whichever rules are flawed and whatever the disk has lost. Properties that
 * depend on either, such as Log Matching, are checked on facts.
 */
final class RaftLog {
  private final WriteAheadLog<WalRecord> wal;
  private final ClusterMembership cluster;
  private final RaftRules rules;
  private final Consumer<Fact> report;

  /** The entries after {@link #snapshotIndex}. */
  private final ArrayList<Entry> entries = new ArrayList<>();

  private long snapshotIndex;
  private long snapshotTerm;
  private long truncations;
  private long durableIndex;

  RaftLog(
      WriteAheadLog<WalRecord> wal,
      ClusterMembership cluster,
      RaftRules rules,
      Consumer<Fact> report) {
    this.wal = wal;
    this.cluster = cluster;
    this.rules = rules;
    this.report = report;
  }

  /** The end of the log when a disk sync started, and the number of truncations until then. */
  record Mark(long index, long truncations) {}

  /** Returns the last index that the snapshot covers; 0 without a snapshot. */
  long snapshotIndex() {
    return snapshotIndex;
  }

  long lastIndex() {
    return snapshotIndex + entries.size();
  }

  /** Returns the term of the last entry; 0 if there is none. */
  long lastTerm() {
    return termAt(lastIndex());
  }

  /** Returns whether the log has an uncompacted entry at an index. */
  boolean holds(long index) {
    return index > snapshotIndex && index <= lastIndex();
  }

  /** Returns the term at an index, which may be the snapshot's last; 0 outside the log. */
  long termAt(long index) {
    if (index == snapshotIndex) {
      return snapshotTerm;
    }
    return holds(index) ? entry(index).term() : 0;
  }

  Entry entry(long index) {
    return entries.get(offsetOf(index));
  }

  private int offsetOf(long index) {
    return (int) (index - snapshotIndex) - 1;
  }

  /** Returns the last index known to be on stable storage. */
  long durableIndex() {
    return durableIndex;
  }

  /** Returns up to {@code limit} entries from an index on; none if the log does not hold it. */
  List<Entry> from(long index, int limit) {
    int start = offsetOf(index);
    int end = Math.min(entries.size(), start + limit);
    if (start < 0 || start >= end) {
      return List.of();
    }
    return end == start + 1
        ? List.of(entries.get(start))
        : List.copyOf(entries.subList(start, end));
  }

  /** Returns the first uncompacted index that has the same term as the given index. */
  long firstIndexOfTermAt(long index) {
    long first = index;
    while (holds(first - 1) && termAt(first - 1) == termAt(index)) {
      first--;
    }
    return first;
  }

  /**
   * Returns the last index below {@code limit} whose term is at most {@code term}. The search stops
   * at the snapshot.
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

  /** Removes the entries from an index on. The next append makes the truncation persistent. */
  void truncateFrom(long index) {
    if (!holds(index)) {
      throw broken("a truncation from " + index + " must start at an uncompacted entry");
    }
    removeFrom(index);
    truncations++;
    durableIndex = Math.min(durableIndex, index - 1);
    report.accept(new Truncated(index));
    cluster.truncateFrom(index);
  }

  /** Discards the entries up to and including an index, and returns the remaining ones. */
  List<Entry> compact(long index) {
    if (index < snapshotIndex || index > lastIndex()) {
      throw broken("a snapshot up to " + index + " must end within the log");
    }
    snapshotTerm = termAt(index);
    entries.subList(0, offsetOf(index) + 1).clear();
    snapshotIndex = index;
    cluster.compact(index);
    return List.copyOf(entries);
  }

  /** Replaces the whole log with a snapshot; {@code term} becomes the term at its last index. */
  void replaceBy(Snapshot snapshot, long term) {
    entries.clear();
    truncations++;
    durableIndex = 0;
    snapshotIndex = snapshot.lastIndex();
    snapshotTerm = term;
    cluster.replaceBy(
        snapshot.lastIndex(),
        new IndexedConfiguration(snapshot.configurationIndex(), snapshot.configuration()));
  }

  void ensureCapacity(long count) {
    entries.ensureCapacity(Math.toIntExact(count));
  }

  void replay(long index, Entry entry) {
    if (index <= snapshotIndex) {
      throw broken("the recovered entry " + index + " must follow the snapshot");
    }
    removeFrom(index);
    cluster.truncateFrom(index);
    entries.add(entry);
    noteConfiguration(entry);
  }

  private void noteConfiguration(Entry entry) {
    if (entry.command() instanceof Configuration configuration) {
      cluster.append(lastIndex(), configuration);
    }
  }

  private void removeFrom(long index) {
    if (index <= lastIndex()) {
      entries.subList(offsetOf(index), entries.size()).clear();
    }
  }

  Mark mark() {
    return new Mark(lastIndex(), truncations);
  }

  /** Advances the durable index to a mark, unless the log was truncated since. */
  void durableTo(Mark mark) {
    if (mark.truncations() == truncations && mark.index() > lastIndex()) {
      throw broken(
          "the synced entry " + mark.index() + " must be in the log unless it was truncated");
    }
    if (rules.isStillThere(mark.truncations(), truncations)) {
      durableIndex = Math.max(durableIndex, mark.index());
    }
  }

  private IllegalStateException broken(String requirement) {
    return new IllegalStateException(
        requirement + "; the snapshot ends at " + snapshotIndex + " and the log at " + lastIndex());
  }
}
