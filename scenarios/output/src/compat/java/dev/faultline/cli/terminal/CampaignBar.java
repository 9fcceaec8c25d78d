package dev.faultline.cli.terminal;

import dev.faultline.campaign.CampaignSettings;

/**
 * @deprecated Use {@link CampaignProgressBar}.
 */
@Deprecated
public final class CampaignBar extends CampaignProgressBar {
  public CampaignBar(CampaignSettings settings, Ink ink, boolean interactive) {
    super(settings, ink, interactive);
  }
}
