package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignVerdict;
import java.util.List;
import java.util.Optional;

/**
 * The output of a {@link FuzzCampaign}.
 *
 * @param search the outcomes and the coverage of the seeds, and why the search ended; its
 *     wall-clock time covers all phases
 * @param span the number of seeds from the first to the last counted one; it exceeds the number of
 *     counted seeds if a shard ended early
 * @param failures one for each failure group of the search, in the same order
 * @param regressions the scenarios of the regression corpus that still fail
 * @param asExpected whether the campaign ran without errors or nondeterminism, and ended as its
 *     scenario expects
 */
public record FuzzResult(
    CampaignResult search,
    long span,
    List<FuzzFailure> failures,
    List<RegressionFailure> regressions,
    Optional<NondeterministicSeed> nondeterminism,
    CampaignVerdict verdict,
    boolean asExpected) {
  public FuzzResult {
    failures = List.copyOf(failures);
    regressions = List.copyOf(regressions);
  }
}
