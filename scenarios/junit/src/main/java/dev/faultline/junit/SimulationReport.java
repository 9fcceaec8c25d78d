package dev.faultline.junit;

import dev.faultline.campaign.Coverage;
import dev.faultline.campaign.SeedCounts;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The aggregated results of all seeds of a test.
 *
 * @param counts the number of seeds with each outcome
 * @param failed the seeds that did not end as the scenario expects
 * @param coverage in how many seeds each fact, goal and check occurred
 */
@API(status = API.Status.STABLE)
public record SimulationReport(SeedCounts counts, List<Long> failed, Coverage coverage) {
  public SimulationReport {
    failed = List.copyOf(failed);
  }

  /**
   * In how many seeds a kind of fact was reported.
   *
   * @param fact the simple name of its class
   */
  public long seedsWith(String fact) {
    return coverage.facts().getOrDefault(fact, 0L);
  }
}
