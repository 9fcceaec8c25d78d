package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.CampaignWatcher;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import java.io.IOException;
import java.util.List;

/**
 * A listener for a {@link FuzzCampaign}, which can also cancel it. The campaign stores no results;
 * a listener that stores results as they arrive loses nothing if the process is killed.
 */
public interface FuzzListener extends CampaignWatcher, ProgressMonitor {
  /** Receives the diagnostics of the scenario, before the search starts. */
  default void beforeSearch(Diagnostics diagnostics) {}

  /** Receives the system's own diagnostics of a seed that ran the scenario as it is written. */
  default void afterSearch(List<Diagnostic> diagnostics) {}

  /** Receives a warning about the shards of the campaign. */
  default void warning(String warning) {}

  /** Receives a sentence for the campaign's report that does not affect the verdict. */
  default void note(String note) {}

  /** Receives the run of a stored scenario's own seed if it ends the campaign before the search. */
  default void ownSeedFailed(CampaignResult own) {}

  /**
   * Is called when the first seed is about to run.
   *
   * @param settings the campaign's limits, minus the time that the regression corpus took
   */
  default void searchStarted(CampaignSettings settings) {}

  /** Is called when the search is over, even if it threw. */
  default void searchEnded() {}

  /**
   * Receives the failures after any shrinking, before runs are repeated in a second JVM to check
   * determinism.
   *
   * @param hangs the hangs that occurred in candidate scenarios during shrinking
   */
  default void failuresReady(CampaignResult search, List<FuzzFailure> failures, List<Hang> hangs) {}

  /**
   * Receives a seed that ran differently when it was repeated.
   *
   * @throws IOException if the finding cannot be stored; the determinism check then counts as
   *     failed
   */
  default void nondeterminism(NondeterministicSeed found) throws IOException {}

  /** Is called when the runs could not be compared with those of a second JVM. */
  default void canaryFailed(IOException cause) {}

  @Override
  default boolean interrupts() {
    return isCancelled();
  }
}
