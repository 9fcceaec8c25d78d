package dev.faultline.output.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.family.programs.ProgramCampaignPlugin;
import dev.faultline.family.services.campaign.ServicesCampaignPlugin;
import org.junit.jupiter.api.Test;

class FamilyModulesDigestTest {

  /** Otherwise shards that generated different scenarios for a seed could be merged. */
  @Test
  void coversTheModulesThatGenerateAFamilysScenarios() {
    assertThat(CodeDigest.modules())
        .contains(
            CodeDigest.home(ServicesCampaignPlugin.class),
            CodeDigest.home(ProgramCampaignPlugin.class));
  }
}
