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
import java.util.function.Predicate;

/**
 * A participant's state, as its log records it: committed values, prepared branches and the
 * outcomes of finished transactions.
 */
public final class ParticipantState {
  /** The committed value of each key; never iterated. */
  private final Map<String, String> values = new HashMap<>();

  private final SortedMap<Txid, Branch> prepared = new TreeMap<>();

  /** The outcomes of finished transactions, from the low-water mark on. */
  private final SortedMap<Txid, Boolean> over = new TreeMap<>();

  private Txid oldest = new Txid(0, 0);

  public record Snapshot(
      SortedMap<String, String> values,
      List<Branch> prepared,
      SortedMap<Txid, Boolean> over,
      Txid oldest) {}

  public Snapshot snapshot() {
    return new Snapshot(
        new TreeMap<>(values), List.copyOf(prepared.values()), new TreeMap<>(over), oldest);
  }

  /** Restores a snapshot into the initial state. */
  public void restore(Snapshot snapshot) {
    values.putAll(snapshot.values());
    snapshot.prepared().forEach(this::prepare);
    over.putAll(snapshot.over());
    allDecidedBefore(snapshot.oldest());
  }

  public Optional<String> value(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Returns the prepared branches whose decision is unknown. */
  public Collection<Branch> inDoubt() {
    return Collections.unmodifiableCollection(prepared.values());
  }

  public Optional<Branch> prepared(Txid id) {
    return Optional.ofNullable(prepared.get(id));
  }

  /**
   * Returns whether a transaction committed, if known. Below the low-water mark it returns abort;
   * that is safe because no participant of a committed transaction will still ask.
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

  /**
   * Advances the low-water mark: earlier transactions aborted, or committed at all participants.
   */
  public void allDecidedBefore(Txid id) {
    if (id.compareTo(oldest) > 0) {
      oldest = id;
      while (!over.isEmpty() && over.firstKey().compareTo(id) < 0) {
        over.pollFirstEntry();
      }
    }
  }

  public void forgetOutcomes(Predicate<Txid> obsolete) {
    over.keySet().removeIf(obsolete);
  }

  public void prepare(Branch branch) {
    prepared.put(branch.id(), branch);
  }

  /** Records the outcome of a transaction, whether or not it was prepared here. */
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
