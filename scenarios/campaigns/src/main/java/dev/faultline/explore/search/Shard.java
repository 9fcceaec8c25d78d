package dev.faultline.explore.search;

import dev.faultline.values.IntList;
import java.util.ArrayList;
import java.util.List;

/**
 * The visited states whose fingerprints begin with the same bits, and those of them that are still
 * to be expanded. A state's reference is its shard and its number in it.
 */
final class Shard {
  static final int BITS = 5;
  static final int COUNT = 1 << BITS;
  static final int MAX_STATES = Integer.MAX_VALUE >> BITS;
  static final int NO_PARENT = -1;

  /** A block of the frontier is one task of a thread. */
  private static final int BLOCK_INTS = 4096;

  // A candidate is the two halves of its fingerprint, its parent, its ordinal, its length and
  // itself.
  private static final int CANDIDATE_HEADER = 5;

  /** In a block, each state follows its reference and its length. */
  static final int BLOCK_HEADER = 2;

  private final int index;
  private final FingerprintSet visited = new FingerprintSet();
  private final IntList parents = new IntList();
  private final IntList ordinals = new IntList();
  private List<IntList> frontier = new ArrayList<>();
  private long frontierInts;

  Shard(int index) {
    this.index = index;
  }

  /** Appends a state to the list for its shard. */
  static void propose(IntList[] candidates, int[] state, int length, int parent, int ordinal) {
    long fingerprint = GlobalState.fingerprint(state, length);
    IntList list = candidates[(int) (fingerprint >>> (Long.SIZE - BITS))];
    list.add((int) (fingerprint >>> Integer.SIZE));
    list.add((int) fingerprint);
    list.add(parent);
    list.add(ordinal);
    list.add(length);
    list.addAll(state, 0, length);
  }

  /** Takes the candidates that are new, and empties the list. */
  void accept(IntList candidates) {
    int[] data = candidates.array();
    for (int at = 0; at < candidates.size(); at += CANDIDATE_HEADER + data[at + 4]) {
      if (visited.add((long) data[at] << Integer.SIZE | Integer.toUnsignedLong(data[at + 1]))) {
        enqueue(data, at + CANDIDATE_HEADER, data[at + 4]);
        parents.add(data[at + 2]);
        ordinals.add(data[at + 3]);
      }
    }
    candidates.clear();
  }

  private void enqueue(int[] data, int from, int length) {
    if (frontier.isEmpty() || frontier.getLast().size() + BLOCK_HEADER + length > BLOCK_INTS) {
      frontier.add(new IntList(frontier.isEmpty() ? length : BLOCK_INTS));
    }
    IntList block = frontier.getLast();
    block.add(parents.size() << BITS | index);
    block.add(length);
    block.addAll(data, from, length);
    frontierInts += BLOCK_HEADER + length;
  }

  /** Returns the blocks of states that were added since the last call. */
  List<IntList> takeFrontier() {
    List<IntList> taken = frontier;
    frontier = new ArrayList<>();
    frontierInts = 0;
    return taken;
  }

  static int indexOf(int reference) {
    return reference & (COUNT - 1);
  }

  int parent(int reference) {
    return parents.array()[reference >>> BITS];
  }

  int ordinal(int reference) {
    return ordinals.array()[reference >>> BITS];
  }

  int states() {
    return parents.size();
  }

  long bytes() {
    return visited.bytes() + parents.bytes() + ordinals.bytes() + Integer.BYTES * frontierInts;
  }
}
