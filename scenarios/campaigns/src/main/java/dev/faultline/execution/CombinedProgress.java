package dev.faultline.execution;

import java.util.Arrays;

/** Combines the progress of several tasks, which may run on different threads, into their mean. */
public final class CombinedProgress {
  private final Progress together;
  private final double[] shares;

  public CombinedProgress(Progress together, int pieces) {
    this.together = together;
    this.shares = new double[pieces];
  }

  /** Hears how far one piece is. */
  public Progress of(int piece) {
    return share -> tell(piece, share);
  }

  private synchronized void tell(int piece, double share) {
    shares[piece] = share;
    together.at(Arrays.stream(shares).average().orElse(1));
  }
}
