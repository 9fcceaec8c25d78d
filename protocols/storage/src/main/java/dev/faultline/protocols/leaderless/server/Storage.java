package dev.faultline.protocols.leaderless.server;

import dev.faultline.disk.Disk;
import dev.faultline.disk.Journal;
import dev.faultline.node.Context;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.leaderless.AuditFact.HintMerged;
import dev.faultline.protocols.leaderless.AuditFact.HintRemoved;
import dev.faultline.protocols.leaderless.AuditFact.Recovered;
import dev.faultline.protocols.leaderless.AuditFact.RowMerged;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumFact.HintStored;
import dev.faultline.protocols.leaderless.QuorumFact.RowUpdated;
import dev.faultline.protocols.leaderless.QuorumFact.TombstonePurged;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.Hint;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The durable state of a server: its rows, its hints and the ring, behind one commit log. */
final class Storage {
  private static final String FORMATTED = "formatted";

  private sealed interface Change {}

  private record Started(int generation) implements Change {}

  private record AdoptRing(RingState ring) implements Change {}

  private record MergeRow(String key, Row row) implements Change {}

  private record PurgeRow(String key, Row tombstone) implements Change {}

  private record AddHint(Hint hint) implements Change {}

  private record RemoveHint(Hint hint) implements Change {}

  private record Tombstone(long timestamp, String key) {}

  private final Context<?> context;
  private final QuorumClusterSetup setup;
  private final DurableState<Change> log;
  private final Map<String, Row> rows = new LinkedHashMap<>();
  private final SortedMap<NodeId, HintQueue> hints = new TreeMap<>();
  private final NavigableSet<Tombstone> tombstones =
      new TreeSet<>(Comparator.comparingLong(Tombstone::timestamp).thenComparing(Tombstone::key));
  private TokenRing ring;
  private int generation;

  /** Whether the change that was applied last had an effect on a row or removed a hint. */
  private boolean changed;

  Storage(Context<?> context, QuorumClusterSetup setup) {
    this.context = context;
    this.setup = setup;
    this.ring = setup.initialRing(context.topology());
    this.log =
        new DurableState<>(
            context.disk(), setup.config().server().compactEvery(), this::apply, this::snapshot);
  }

  /**
   * Marks a disk before the run, so that a blank one is known to have been lost. The mark is the
   * length of a journal without records, which corruption cannot hit.
   */
  static void format(Disk disk) {
    Journal<Boolean> mark = disk.journal(FORMATTED);
    mark.append(true);
    mark.dropBefore(mark.size());
  }

  void replayLog() throws LostWriteException {
    log.recover();
  }

  /** Returns whether the disk was lost, and has not been written since. */
  boolean isBlank() {
    return generation == 0 && context.disk().journal(FORMATTED).size() == 0;
  }

  /** Runs the action once the content of the commit log and the new generation are durable. */
  void beginGeneration(Runnable ready) {
    log.commit(
        new Started(generation + 1),
        () -> {
          context.report(new Recovered(generation, ring.state(), rows(), hints()));
          ready.run();
        });
  }

  int generation() {
    return generation;
  }

  TokenRing ring() {
    return ring;
  }

  Row row(String key) {
    return rows.getOrDefault(key, Row.EMPTY);
  }

  /**
   * Returns whether a row is a tombstone whose purge only awaits a sync. It must not spread again.
   */
  boolean isPurged(String key, Row row) {
    return row.isTombstone() && !tombstones.contains(tombstone(key, row));
  }

  int rowCount() {
    return rows.size();
  }

  List<KeyedRow> rows() {
    return rows.entrySet().stream()
        .map(entry -> new KeyedRow(entry.getKey(), entry.getValue()))
        .toList();
  }

  List<Hint> hints() {
    return hints.values().stream().flatMap(queue -> queue.hints().stream()).toList();
  }

  List<Hint> hints(NodeId target) {
    return List.copyOf(hintsFor(target).hints());
  }

  void forEachHintQueue(BiConsumer<NodeId, HintQueue> action) {
    hints.forEach(action);
  }

  int hintCount() {
    return hints.values().stream().mapToInt(queue -> queue.hints().size()).sum();
  }

  /** Returns a row together with the writes that are kept for other servers. */
  Row rowWithHints(String key) {
    Row row = row(key);
    for (HintQueue queue : hints.values()) {
      Hint hint = queue.get(key);
      if (hint != null) {
        row = setup.merge(row, hint.row());
      }
    }
    return row;
  }

  void adopt(RingState newer) {
    log.append(new AdoptRing(newer));
  }

  void merge(Dot id, NodeId from, RowOrigin origin, KeyedRow received, Runnable stored) {
    String key = received.key();
    write(
        new MergeRow(key, received.row()),
        () -> {
          context.report(new RowMerged(id, from, origin, key, received.row(), row(key)));
          if (changed) {
            context.report(new RowUpdated(key, origin));
          }
          stored.run();
        });
  }

  void addHint(Dot id, Hint hint, Runnable stored) {
    write(
        new AddHint(hint),
        () -> {
          context.report(
              new HintMerged(id, Objects.requireNonNull(hintsFor(hint.target()).get(hint.key()))));
          context.report(new HintStored(hint.key(), hint.target()));
          stored.run();
        });
  }

  /** Removes a hint, unless a later write has been added to it, and runs the action either way. */
  void removeHint(Hint hint, long clockMicros, Runnable applied) {
    write(
        new RemoveHint(hint),
        () -> {
          if (changed) {
            context.report(new HintRemoved(hint, clockMicros));
          }
          applied.run();
        });
  }

  void purgeTombstones(long clockMicros) {
    long grace = setup.config().cassandra().gcGraceMicros();
    while (!tombstones.isEmpty()
        && setup.rules().mayPurge(clockMicros - tombstones.first().timestamp(), grace)) {
      String key = tombstones.removeFirst().key();
      context.report(new TombstonePurged(key, row(key).versions().getFirst(), clockMicros));
      write(new PurgeRow(key, row(key)), () -> {});
    }
  }

  /** Runs an action once all changes so far are durable and visible. */
  void whenDurable(Runnable action) {
    log.whenDurable(action);
  }

  /** A batch commit log syncs a change before it is visible; a periodic one does not wait. */
  private void write(Change change, Runnable applied) {
    if (setup.config().server().syncsBeforeAck()) {
      log.commit(change, applied);
    } else {
      log.append(change);
      applied.run();
    }
  }

  private void apply(Change change) {
    switch (change) {
      case Started started -> generation = started.generation();
      case AdoptRing adopted -> {
        ring = new TokenRing(adopted.ring(), setup.config());
        hints.values().forEach(queue -> queue.onRingChange(ring));
      }
      case MergeRow(String key, Row row) -> replace(key, setup.merge(row(key), row));
      case PurgeRow(String key, Row tombstone) -> {
        if (rows.remove(key, tombstone)) {
          tombstones.remove(tombstone(key, tombstone));
        }
      }
      case AddHint(Hint hint) -> hintsFor(hint.target()).add(hint, ring, this::combine);
      case RemoveHint(Hint hint) -> changed = hintsFor(hint.target()).remove(hint);
    }
  }

  private void replace(String key, Row row) {
    Row old = row(key);
    changed = !old.equals(row);
    if (changed) {
      rows.put(key, row);
      if (old.isTombstone()) {
        tombstones.remove(tombstone(key, old));
      }
      if (row.isTombstone()) {
        tombstones.add(tombstone(key, row));
      }
    }
  }

  private static Tombstone tombstone(String key, Row row) {
    return new Tombstone(row.versions().getFirst().timestamp(), key);
  }

  private Hint combine(Hint old, Hint added) {
    return new Hint(
        added.target(), added.key(), setup.merge(old.row(), added.row()), added.createdMicros());
  }

  private HintQueue hintsFor(NodeId target) {
    return hints.computeIfAbsent(target, first -> new HintQueue());
  }

  private List<Change> snapshot() {
    List<Change> changes =
        new ArrayList<>(List.of(new Started(generation), new AdoptRing(ring.state())));
    rows.forEach((key, row) -> changes.add(new MergeRow(key, row)));
    hints().forEach(hint -> changes.add(new AddHint(hint)));
    return changes;
  }
}
