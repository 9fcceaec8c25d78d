package dev.faultline.cli;

import dev.faultline.execution.Progress;
import java.util.Arrays;

/** How far several pieces of work are together. Each is done by a thread of its own. */
final class Shares {
  private final Progress together;
  private final double[] shares;

  Shares(Progress together, int pieces) {
    this.together = together;
    this.shares = new double[pieces];
  }

  /** Hears how far one piece is. */
  Progress of(int piece) {
    return share -> tell(piece, share);
  }

  private synchronized void tell(int piece, double share) {
    shares[piece] = share;
    together.at(Arrays.stream(shares).average().orElse(1));
  }
}
