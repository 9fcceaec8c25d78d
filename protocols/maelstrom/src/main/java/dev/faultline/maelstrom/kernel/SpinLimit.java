package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.process.EndCause;

/** Ends a program that spins instead of reading its input. */
final class SpinLimit {
  /** These iterations take about 3 s. */
  private static final int MAX_SPINS = 600;

  private int spins;

  /** Counts an iteration of a spin loop. */
  void add(boolean hasUnreadInput) {
    spins = hasUnreadInput ? spins + 1 : 0;
    if (spins > MAX_SPINS) {
      throw new NodeEndedException(
          EndCause.HANG, "never blocked: it spun in an endless loop instead of reading its input");
    }
  }

  void reset() {
    spins = 0;
  }
}
