package dev.faultline.campaign.score;

import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * The results of running the protocol without flaws, and for each flaw the seeds whose run it would
 * change.
 *
 * @param counts the number of seeds with each outcome
 * @param alarms the failing runs, which are false alarms
 * @param differing by flaw id, the seeds whose run the flaw would change, in order
 */
record FlawlessBaselineRuns(
    SeedCounts counts, List<SeedRun> alarms, SortedMap<String, List<Long>> differing) {
  /** Merges the results of consecutive batches of seeds. */
  static FlawlessBaselineRuns merge(List<FlawlessBaselineRuns> batches) {
    SeedCounts counts = SeedCounts.NONE;
    List<SeedRun> alarms = new ArrayList<>();
    SortedMap<String, List<Long>> differing = new TreeMap<>();
    for (FlawlessBaselineRuns batch : batches) {
      counts = counts.plus(batch.counts);
      alarms.addAll(batch.alarms);
      batch.differing.forEach((flaw, seeds) ->
          differing.computeIfAbsent(flaw, none -> new ArrayList<>()).addAll(seeds));
    }
    return new FlawlessBaselineRuns(counts, alarms, differing);
  }

  /** Runs the correct protocol under consecutive seeds; {@code drawn} gives their scenarios. */
  static FlawlessBaselineRuns of(
      Protocol<?> protocol, LongFunction<Scenario> drawn, long first, int seeds) {
    SeedCounts counts = SeedCounts.NONE;
    List<SeedRun> alarms = new ArrayList<>();
    SortedMap<String, List<Long>> differing = new TreeMap<>();
    for (long seed = first; seed < first + seeds; seed++) {
      FlawTrackingProtocol<?> comparing = new FlawTrackingProtocol<>(protocol);
      SeedRun run = new SeedRunner(Protocols.of(List.of(comparing))).run(drawn.apply(seed));
      counts = counts.plus(run.outcome());
      if (run.failed()) {
        alarms.add(run);
      }
      for (String flaw : comparing.differing()) {
        differing.computeIfAbsent(flaw, none -> new ArrayList<>()).add(seed);
      }
    }
    return new FlawlessBaselineRuns(counts, alarms, differing);
  }

  /** Returns the seeds whose run the flaw would change, in order. */
  List<Long> differing(Flaw flaw) {
    return differing.getOrDefault(flaw.id(), List.of());
  }
}
