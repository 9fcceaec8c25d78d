package dev.faultline.protocols.kafka.log;

import dev.faultline.disk.Journal;
import dev.faultline.disk.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The log of one replica. Appends go to the page cache: the caller decides when to sync.
 *
 * <p>Its assertions hold under every flaw and fault. The order of epochs is not among them, because
 * it depends on the controllers' disks.
 */
public final class PartitionLog {
  private final Journal<LogEntry> journal;
  private final List<LogEntry> entries = new ArrayList<>();

  /** The leader epoch cache: the first offset of each epoch (KIP-101). */
  private final NavigableMap<Integer, Long> epochStarts = new TreeMap<>();

  private ProducerStates producers = new ProducerStates();
  private LogPosition end = LogPosition.START;

  /** Recovers the longest valid prefix of a journal, and truncates the rest. */
  public PartitionLog(Journal<LogEntry> journal) {
    this.journal = journal;
    while (entries.size() < journal.size()
        && journal.read(entries.size()) instanceof Stored.Value<LogEntry>(LogEntry entry)
        && entry.start().equals(end)) {
      index(entry);
    }
    journal.truncate(entries.size());
  }

  public LogPosition end() {
    return end;
  }

  public long endOffset() {
    return end.offset();
  }

  public ProducerStates producers() {
    return producers;
  }

  public void append(LogEntry entry) {
    if (entry.baseOffset() != end.offset()) {
      throw new IllegalStateException(
          "an appended batch must start at the log end offset "
              + end.offset()
              + ", not at "
              + entry.baseOffset());
    }
    checkJournal();
    journal.append(entry);
    index(entry);
  }

  /** Truncation and recovery rely on a batch having the same index in memory and on disk. */
  private void checkJournal() {
    if (journal.size() != entries.size()) {
      throw new IllegalStateException(
          "the journal must have the log's " + entries.size() + " batches, not " + journal.size());
    }
  }

  private void index(LogEntry entry) {
    if (entry.leaderEpoch() != end.epoch()) {
      epochStarts.put(entry.leaderEpoch(), entry.baseOffset());
    }
    entries.add(entry);
    producers.apply(entry);
    end = entry.end();
  }

  /** Removes the batches that end after an offset, and rebuilds what was derived from them. */
  public void truncateTo(long offset) {
    checkJournal();
    List<LogEntry> kept = List.copyOf(entries.subList(0, LogEntry.indexOf(entries, offset)));
    journal.truncate(kept.size());
    entries.clear();
    epochStarts.clear();
    producers = new ProducerStates();
    end = LogPosition.START;
    kept.forEach(this::index);
  }

  /** Returns the end of the latest epoch that is not above the given one (KIP-279). */
  public LogPosition endOfEpoch(int epoch) {
    if (epoch >= end.epoch()) {
      return end;
    }
    Integer found = epochStarts.floorKey(epoch);
    return found == null
        ? LogPosition.START
        : new LogPosition(found, epochStarts.higherEntry(found).getValue());
  }

  /** Returns the position of the prefix that ends at a positive offset. */
  public LogPosition positionAt(long offset) {
    if (offset <= 0 || offset > end.offset()) {
      throw new IllegalStateException(
          "a prefix must end at an offset from 1 to " + end.offset() + ", not at " + offset);
    }
    return offset == end.offset()
        ? end
        : new LogPosition(entries.get(LogEntry.indexOf(entries, offset - 1)).leaderEpoch(), offset);
  }

  /** Returns whole batches between two offsets; the first may exceed the limit (KIP-74). */
  public List<LogEntry> read(long from, long until, long maxRecords) {
    int first = LogEntry.indexOf(entries, from);
    int last = first;
    while (last < entries.size()
        && entries.get(last).endOffset() <= until
        && (last == first || entries.get(last).endOffset() - from <= maxRecords)) {
      last++;
    }
    return last == first + 1
        ? List.of(entries.get(first))
        : List.copyOf(entries.subList(first, last));
  }

  /** Returns all batches from an offset on. */
  public List<LogEntry> readFrom(long offset) {
    return read(offset, end.offset(), Long.MAX_VALUE);
  }
}
