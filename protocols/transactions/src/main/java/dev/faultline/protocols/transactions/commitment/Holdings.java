package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Seen;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a participant holds, as its log tells it: values, the parts of transactions that wait for a
 * decision, and how others ended.
 */
public final class Holdings {
  /** Looked up only. */
  private final Map<String, String> values = new HashMap<>();

  private final SortedMap<Txid, Branch> prepared = new TreeMap<>();

  /** Those that are over, from the oldest on. */
  private final SortedMap<Txid, Boolean> over = new TreeMap<>();

  private Txid oldest = new Txid(0, 0);

  /** An immutable copy of the state, for a log snapshot. */
  public record Snapshot(
      SortedMap<String, String> values,
      List<Branch> prepared,
      SortedMap<Txid, Boolean> over,
      Txid oldest) {}

  public Snapshot snapshot() {
    return new Snapshot(
        new TreeMap<>(values), List.copyOf(prepared.values()), new TreeMap<>(over), oldest);
  }

  /** Restores a snapshot, into the initial state or any state that preceded the snapshot. */
  public void restore(Snapshot snapshot) {
    values.putAll(snapshot.values());
    prepared.clear();
    snapshot.prepared().forEach(this::prepare);
    over.putAll(snapshot.over());
    allDecidedBefore(snapshot.oldest());
  }

  public Optional<String> value(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Those that the participant voted for and knows no decision about. */
  public Collection<Branch> inDoubt() {
    return Collections.unmodifiableCollection(prepared.values());
  }

  public Optional<Branch> prepared(Txid id) {
    return Optional.ofNullable(prepared.get(id));
  }

  /**
   * How a transaction ended, if that is known. One before the oldest was aborted, or else all of
   * its participants have committed it, and none of them will ask.
   */
  public Optional<Boolean> outcome(Txid id) {
    return id.compareTo(oldest) < 0 ? Optional.of(false) : Optional.ofNullable(over.get(id));
  }

  public Txid oldest() {
    return oldest;
  }

  public Set<Txid> over() {
    return Collections.unmodifiableSet(over.keySet());
  }

  /** Transactions before this one were aborted, or committed by all of their participants. */
  public void allDecidedBefore(Txid id) {
    if (id.compareTo(oldest) > 0) {
      oldest = id;
      while (!over.isEmpty() && over.firstKey().compareTo(id) < 0) {
        over.pollFirstEntry();
      }
    }
  }

  public void prepare(Branch branch) {
    prepared.put(branch.id(), branch);
  }

  /** A transaction is over, whether it was prepared here or not. */
  public void finish(Txid id, boolean commit) {
    Branch branch = prepared.remove(id);
    if (branch != null && commit) {
      for (Seen write : branch.writes()) {
        write.value().ifPresent(value -> values.put(write.key(), value));
      }
    }
    if (id.compareTo(oldest) >= 0) {
      over.put(id, commit);
    }
  }
}
