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
   * @param each the settings of one campaign, which says after how many failures all are over
   * @param time of all of them; empty for no limit
   * @param campaigns how many there are
   */
  public CampaignBudget(CampaignSettings each, Optional<Duration> time, int campaigns) {
    this.each = each;
    this.time = time;
    this.campaigns = campaigns;
  }

  /** The settings of the next campaign: it gets a fair share of the time that is left. */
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

  /** A campaign is over. */
  public void spend(long failed) {
    failures += failed;
    campaigns--;
  }

  /** May no campaign begin any more? */
  public boolean isSpent() {
    return each.stopAfter().isPresent() && failures >= each.stopAfter().getAsLong();
  }
}
