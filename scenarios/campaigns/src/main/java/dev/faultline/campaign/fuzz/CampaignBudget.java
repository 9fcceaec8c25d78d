package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.CampaignSettings;
import java.time.Duration;
import java.util.Optional;

/** The limits that several campaigns share: wall-clock time and the number of failing seeds. */
public final class CampaignBudget {
  private final CampaignSettings each;
  private final Optional<Duration> time;
  private final long began = System.nanoTime();
  private int campaigns;
  private long failures;

  /**
   * @param each the settings of one campaign; its failure limit applies to all campaigns together
   * @param time the limit for all campaigns; empty for no limit
   * @param campaigns how many there are
   */
  public CampaignBudget(CampaignSettings each, Optional<Duration> time, int campaigns) {
    this.each = each;
    this.time = time;
    this.campaigns = campaigns;
  }

  /** Returns the settings of the next campaign, with an equal share of the remaining time. */
  public CampaignSettings settings() {
    CampaignSettings settings = each;
    if (each.stopAfter().isPresent()) {
      settings = settings.stoppingAfter(each.stopAfter().getAsLong() - failures);
    }
    return time.isPresent() ? settings.within(left(time.get()).dividedBy(campaigns)) : settings;
  }

  private Duration left(Duration all) {
    Duration left = all.minusNanos(System.nanoTime() - began);
    return left.isNegative() ? Duration.ZERO : left;
  }

  /** Records that a campaign has ended with this number of failed seeds. */
  public void spend(long failed) {
    failures += failed;
    campaigns--;
  }

  /** Returns whether the failure limit is reached, so that no further campaign may start. */
  public boolean isSpent() {
    return failures >= each.stopAfter().orElse(Long.MAX_VALUE);
  }
}
