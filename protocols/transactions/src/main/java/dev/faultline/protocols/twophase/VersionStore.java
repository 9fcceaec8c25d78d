package dev.faultline.protocols.twophase;

import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.ParticipantState;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The versions of a participant's keys. The latest is stored in place, and earlier ones in undo
 * records, which only commits with a timestamp leave.
 */
final class VersionStore {
  private final ParticipantState state;

  /** The undo records by commit timestamp. */
  private final SortedMap<Txid, UndoRecord> undoLog = new TreeMap<>();

  /** For each key, the value that was replaced at each commit timestamp; never iterated. */
  private final Map<String, NavigableMap<Txid, Optional<String>>> chains = new HashMap<>();

  /** The commit timestamp of each transaction in the undo log; never iterated. */
  private final Map<Txid, Txid> commitTimestamps = new HashMap<>();

  /** The values that a committed transaction replaced. */
  record UndoRecord(Txid id, Txid commitTimestamp, List<Seen> replaced) {}

  VersionStore(ParticipantState state) {
    this.state = state;
  }

  Optional<String> latest(String key) {
    return state.value(key);
  }

  /** Returns a key's value in a snapshot that is not below the low-water mark. */
  Optional<String> asOf(Txid timestamp, String key) {
    return Optional.ofNullable(chains.get(key))
        .map(chain -> chain.higherEntry(timestamp))
        .map(Map.Entry::getValue)
        .orElseGet(() -> latest(key));
  }

  /** Returns the timestamp of a key's latest version, unless it is below the low-water mark. */
  Optional<Txid> lastCommit(String key) {
    return Optional.ofNullable(chains.get(key)).map(NavigableMap::lastKey);
  }

  /** Returns a transaction's commit timestamp, for as long as a participant may ask for it. */
  Optional<Txid> commitTimestamp(Txid id) {
    return Optional.ofNullable(commitTimestamps.get(id));
  }

  /** Keeps the versions that a branch is about to replace. */
  void beforeCommit(Branch branch, Txid commitTimestamp) {
    List<Seen> replaced =
        branch.writes().stream().map(write -> new Seen(write.key(), latest(write.key()))).toList();
    add(new UndoRecord(branch.id(), commitTimestamp, replaced));
  }

  void add(UndoRecord undo) {
    undoLog.put(undo.commitTimestamp(), undo);
    commitTimestamps.put(undo.id(), undo.commitTimestamp());
    for (Seen old : undo.replaced()) {
      chains
          .computeIfAbsent(old.key(), key -> new TreeMap<>())
          .put(undo.commitTimestamp(), old.value());
    }
  }

  /** Drops the versions that were replaced before the oldest unfinished transaction started. */
  void collectGarbage() {
    while (!undoLog.isEmpty() && undoLog.firstKey().compareTo(state.oldest()) < 0) {
      UndoRecord undo = undoLog.pollFirstEntry().getValue();
      commitTimestamps.remove(undo.id());
      for (Seen old : undo.replaced()) {
        chains.computeIfPresent(
            old.key(),
            (key, chain) -> {
              chain.remove(undo.commitTimestamp());
              return chain.isEmpty() ? null : chain;
            });
      }
    }
  }

  List<UndoRecord> undoRecords() {
    return List.copyOf(undoLog.values());
  }
}
