package dev.faultline.campaign;

import java.io.IOException;

/** A listener for a campaign. It is always called on the thread that runs the campaign. */
public interface CampaignWatcher {
  /** Ignores all notifications. */
  CampaignWatcher NONE = new CampaignWatcher() {};

  /**
   * Is called after each seed is counted.
   *
   * @param counts so far
   * @param groups the number of failure groups so far
   * @param simulatedNanos virtual time so far
   */
  default void counted(SeedCounts counts, int groups, long simulatedNanos) {}

  /**
   * Is called when a failure group is new, or has a smaller failure than before.
   *
   * @throws IOException if the failure cannot be stored; the campaign then ends
   */
  default void found(FailureGroup group) throws IOException {}

  /** Returns whether the campaign is to end early. It is polled periodically. */
  default boolean interrupts() {
    return false;
  }
}
