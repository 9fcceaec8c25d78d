package dev.faultline.campaign.tolerance;

import dev.faultline.simulation.Deployment;
import java.util.List;

/**
 * Adjusts what {@link FaultToleranceTester} test for a family. Every provider is asked about every
 * system.
 */
public interface ToleranceTestPlugin {
  /** Returns the assumptions to test, given those that follow from the system's fault budget. */
  List<Assumption> assumptions(List<Assumption> ofBudget, Deployment<?> system);
}
