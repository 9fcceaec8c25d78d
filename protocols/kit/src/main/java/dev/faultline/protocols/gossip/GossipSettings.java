package dev.faultline.protocols.gossip;

import dev.faultline.protocols.detector.PhiSettings;
import dev.faultline.values.Require;
import java.time.Duration;

/**
 * How members gossip.
 *
 * @param round how often each tells others what it knows, and probes one
 * @param fanOut how many it tells in a round; at least 1
 * @param phi counts only with {@link Detector#PHI}
 */
public record GossipSettings(Duration round, int fanOut, Detector detector, PhiSettings phi) {
  /** How members find out who is down. */
  public enum Detector {
    /** They probe each other. */
    SWIM(1_024),
    /** Each keeps the intervals between the heartbeats of every other. */
    PHI(128);

    private final int mostMembers;

    Detector(int mostMembers) {
      this.mostMembers = mostMembers;
    }

    /** Each member keeps something of every other, so that memory grows with their square. */
    public int mostMembers() {
      return mostMembers;
    }
  }

  public GossipSettings {
    Require.atLeast(Duration.ofMillis(1), "round", round);
    Require.atLeast(1, "fanOut", fanOut);
  }

  /**
   * After so many rounds on a network that loses nothing, all know what any knew, but for once in a
   * billion. One rumour takes log₂ n + ln n rounds; each further one divides by e the chance that
   * somebody has missed it, and there is a rumour for each member.
   */
  public static int roundsToSpread(int members) {
    return 30 + 3 * doublings(members);
  }

  /** log₂, rounded up. */
  static int doublings(int members) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(members - 1);
  }
}
