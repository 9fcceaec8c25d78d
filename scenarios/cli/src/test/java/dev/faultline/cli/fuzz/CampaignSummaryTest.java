package dev.faultline.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CampaignSummaryTest {
  @Test
  void aSlowCampaignHasARateAboveZero() {
    assertThat(CampaignSummary.rate(12.4)).isEqualTo("12/s");
    assertThat(CampaignSummary.rate(0.4)).isEqualTo("24/min");
    assertThat(CampaignSummary.rate(0.005)).isEqualTo("18/h");
  }
}
