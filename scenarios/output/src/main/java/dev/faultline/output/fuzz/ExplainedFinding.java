package dev.faultline.output.fuzz;

import dev.faultline.campaign.fuzz.ChangedSettings;
import dev.faultline.campaign.fuzz.FaultBudgetExcess;
import dev.faultline.campaign.shrink.Size;
import dev.faultline.output.terminal.FailureSummary;
import java.util.Optional;

/**
 * What the default summary of a campaign says about a failure, beyond its finding.
 *
 * @param shrunk the size of the minimal scenario; empty if the failure was not shrunk
 * @param excess present if the faults exceed what the protocol tolerates
 */
public record ExplainedFinding(
    FailureSummary failure,
    Optional<Size> shrunk,
    Optional<FaultBudgetExcess> excess,
    ChangedSettings settings) {}
