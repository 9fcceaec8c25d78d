package dev.faultline.campaign;

import java.io.IOException;

/** A listener for a campaign. It is always called on the thread that runs the campaign. */
public interface CampaignWatcher {
  CampaignWatcher NONE = new CampaignWatcher() {};

  /**
   * Is called each time the result of a seed has been added to the campaign's totals.
   *
   * @param counts the number of seeds with each outcome so far
   * @param groups the number of failure groups so far
   * @param simulatedNanos the total virtual time so far, without recovery phases
   */
  default void counted(SeedCounts counts, int groups, long simulatedNanos) {}

  /**
   * Is called when a seed fails with a new failure signature, or with a known one in fewer events
   * than before.
   *
   * @throws IOException if the failure cannot be stored; the campaign then ends
   */
  default void found(FailureGroup group) throws IOException {}

  /** Returns whether the campaign is to end early. It is polled periodically. */
  default boolean interrupts() {
    return false;
  }
}
