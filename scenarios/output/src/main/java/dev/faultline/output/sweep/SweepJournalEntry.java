package dev.faultline.output.sweep;

import dev.faultline.reports.RequestRates;
import dev.faultline.simulation.RunResult;
import dev.faultline.sweep.RunSummary;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the journals of a sweep store of one run, each as JSON.
 *
 * @param loads the heat maps of its servers, if a chart shows them
 * @param flow its goodput over time, if a chart shows it
 */
public record SweepJournalEntry(String summary, Optional<String> loads, Optional<String> flow) {
  /** Returns the entry of a run; see {@link SweepFolder#isCharted}. */
  public static SweepJournalEntry of(RunSummary summary, RunResult result, boolean isCharted) {
    return new SweepJournalEntry(
        json(summary),
        isCharted && hasLoads(summary)
            ? Optional.of(json(LoadHeatMaps.of(result)))
            : Optional.empty(),
        isCharted && hasFlow(summary)
            ? Optional.of(json(RequestRates.of(result)))
            : Optional.empty());
  }

  static boolean hasLoads(RunSummary summary) {
    return summary.servers().isPresent();
  }

  static boolean hasFlow(RunSummary summary) {
    return summary.harm().hadFaults();
  }

  public RunSummary parseSummary() {
    return JsonMapper.shared().readValue(summary, RunSummary.class);
  }

  private static String json(Object value) {
    return JsonMapper.shared().writeValueAsString(value);
  }
}
