package dev.faultline.protocols.gossip;

import dev.faultline.protocols.detector.PhiSettings;
import dev.faultline.values.Require;
import java.time.Duration;

/**
 * The settings of the gossip protocol.
 *
 * @param round the interval at which a member gossips and probes a peer
 * @param fanOut the number of peers that it gossips to in a round; at least 1
 * @param phi applies only to {@link Detector#PHI}
 */
public record GossipSettings(Duration round, int fanOut, Detector detector, PhiSettings phi) {
  public enum Detector {
    /** Members probe each other, as in SWIM. */
    SWIM(1_024),
    /** Each member tracks the heartbeat intervals of every peer, with phi accrual. */
    PHI(128);

    private final int mostMembers;

    Detector(int mostMembers) {
      this.mostMembers = mostMembers;
    }

    /** Returns the maximum cluster size; memory grows with its square. */
    public int mostMembers() {
      return mostMembers;
    }
  }

  public GossipSettings {
    Require.atLeast(Duration.ofMillis(1), "round", round);
    Require.atLeast(1, "fanOut", fanOut);
  }

  /**
   * Returns the rounds after which every update has reached every member on a lossless network,
   * with probability 1 - 1e-9. One update takes log₂ n + ln n rounds; each further round divides
   * the probability of a miss by e, and there is one update per member.
   */
  public static int roundsToSpread(int members) {
    return 30 + 3 * doublings(members);
  }

  /** Returns log₂ of the number of members, rounded up. */
  static int doublings(int members) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(members - 1);
  }
}
