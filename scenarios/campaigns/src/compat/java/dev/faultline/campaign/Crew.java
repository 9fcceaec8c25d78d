package dev.faultline.campaign;

/**
 * @deprecated Use {@link CampaignThreadPool}.
 */
@Deprecated
public final class Crew extends CampaignThreadPool {
  public Crew(int jobs) {
    super(jobs);
  }
}
