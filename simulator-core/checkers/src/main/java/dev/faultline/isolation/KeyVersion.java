package dev.faultline.isolation;

import dev.faultline.graph.Digraph;
import dev.faultline.values.IntList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A state of a key: its initial state, or the one that a write produced. */
final class KeyVersion {
  final int id;
  final KeyHistory key;

  /** The value or the appended element; null for the initial state. */
  final @Nullable Object value;

  /** The committed transactions that read it, in ascending order. */
  final IntList readers = new IntList();

  /** The versions that are known to be later, without most of those that follow transitively. */
  final List<Successor> successors = new ArrayList<>(0);

  /** The transaction that wrote it, if any did. */
  int writer = Digraph.NONE;

  /** The same transaction's next write to the key, which makes this an intermediate version. */
  @Nullable KeyVersion overwrittenBy;

  KeyVersion(int id, KeyHistory key, @Nullable Object value) {
    this.id = id;
    this.key = key;
    this.value = value;
  }

  boolean isInitial() {
    return value == null;
  }

  void addReader(int transaction) {
    if (readers.isEmpty() || readers.get(readers.size() - 1) != transaction) {
      readers.add(transaction);
    }
  }

  void addSuccessor(KeyVersion later, Evidence evidence) {
    successors.add(new Successor(later, evidence));
  }

  record Successor(KeyVersion version, Evidence evidence) {}

  /** How it is known that one version precedes another. */
  enum Evidence {
    /** A list has both elements, or the earlier version is the initial state. */
    OBSERVED,
    /** The longest list that was read lacks the later element. */
    NEVER_READ,
    /** The later version's writer read the earlier one, so that the opposite order is G1c. */
    READ_BEFORE_WRITE,
    /** It follows from a {@link VersionOrderAssumption}. */
    ASSUMED,
    /** The opposite order leads to a forbidden cycle. */
    SEARCH
  }
}
