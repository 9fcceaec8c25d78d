package dev.faultline.campaign.score;

import dev.faultline.scenario.Scenario;
import java.util.Optional;

/**
 * A flaw search result: the outcome of one campaign that searched for one flaw.
 *
 * @param seeds the number of seeds run, including the failing one
 * @param caught the failure; empty if all seeds passed
 * @param events of all runs
 * @param wallNanos how long it took
 */
public record FlawSearchResult(int seeds, Optional<Caught> caught, long events, long wallNanos) {
  /**
   * The first failing run of a campaign that searched for a flaw.
   *
   * @param check the name of the check that was violated first
   * @param scenario the scenario as it was run
   * @param events the number of events in the run
   */
  public record Caught(String check, Scenario scenario, long events) {}

  public boolean isCaught() {
    return caught.isPresent();
  }
}
