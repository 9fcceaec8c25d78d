package dev.faultline.explore.search;

import dev.faultline.explore.model.NodeStep;
import dev.faultline.schedule.Action;
import dev.faultline.values.IntList;
import java.util.Arrays;
import java.util.List;

/**
 * The successors of one block of the frontier, sorted into the shards. It is reused for many
 * blocks.
 */
final class BlockExpansion implements Expander.Sink {
  private final IntList[] candidates = new IntList[Shard.COUNT];
  private final Expander expander;

  /** The states that need something to be learned first, as a block. */
  private final IntList deferred = new IntList();

  private int parent = Shard.NO_PARENT;
  private long transitions;

  BlockExpansion(StateSpace space, boolean mayLearn) {
    Arrays.setAll(candidates, shard -> new IntList());
    this.expander = new Expander(space, mayLearn, this);
  }

  void expand(IntList block) {
    int[] data = block.array();
    for (int at = 0; at < block.size(); at += Shard.BLOCK_HEADER + data[at + 1]) {
      parent = data[at];
      int successors = expander.expand(data, at + Shard.BLOCK_HEADER, data[at + 1]);
      if (successors < 0) {
        // Its successors so far come again, which does no harm.
        deferred.addAll(data, at, Shard.BLOCK_HEADER + data[at + 1]);
      } else {
        transitions += successors;
      }
    }
  }

  /**
   * Checks the states of a block in which nothing can happen, without expanding any.
   *
   * @throws ViolationException at a deadlock, or if a check of the quiescent state is violated
   */
  void checkEnds(IntList block) {
    int[] data = block.array();
    for (int at = 0; at < block.size(); at += Shard.BLOCK_HEADER + data[at + 1]) {
      parent = data[at];
      expander.checkIfEnd(data, at + Shard.BLOCK_HEADER, data[at + 1]);
    }
  }

  @Override
  public void accept(int[] state, int length, int ordinal, List<NodeStep> steps, Action.Fate fate) {
    Shard.propose(candidates, state, length, parent, ordinal);
  }

  void proposeRoot(int[] root) {
    Shard.propose(candidates, root, root.length, Shard.NO_PARENT, 0);
  }

  IntList candidates(int shard) {
    return candidates[shard];
  }

  IntList deferred() {
    return deferred;
  }

  /** Returns the reference of the state that was expanded last. */
  int parent() {
    return parent;
  }

  long transitions() {
    return transitions;
  }
}
