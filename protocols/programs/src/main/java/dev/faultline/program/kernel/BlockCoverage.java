package dev.faultline.program.kernel;

import dev.faultline.program.bridge.InstrumentationHooks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The basic blocks that a process has run. */
public final class BlockCoverage {
  /**
   * A direct-mapped cache, in which {@link InstrumentationHooks#cover} finds nearly all blocks
   * without a call. The ids of a method are consecutive, so they share the processor's cache lines.
   */
  private final int[] recent = new int[InstrumentationHooks.RECENT_BLOCKS];

  private final Set<Integer> all = new HashSet<>();
  private List<Integer> unreported = new ArrayList<>();

  /** Makes rewritten code use this process's cache. */
  public void install() {
    InstrumentationHooks.recentBlocks = recent;
  }

  /** Adds an id, which is never 0. */
  public void add(int block) {
    recent[block & (recent.length - 1)] = block;
    if (all.add(block)) {
      unreported.add(block);
    }
  }

  int size() {
    return all.size();
  }

  /** Returns the blocks that are new since the last call. */
  List<Integer> takeNew() {
    if (unreported.isEmpty()) {
      return List.of();
    }
    List<Integer> taken = unreported;
    unreported = new ArrayList<>();
    return taken;
  }
}
