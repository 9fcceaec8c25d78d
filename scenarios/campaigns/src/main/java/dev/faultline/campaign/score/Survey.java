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
 * Runs of the correct protocol, and where a flaw would have made a difference.
 *
 * @param counts of the seeds
 * @param alarms failures, all of them false
 * @param differing by the flaw's id the seeds in which it differs, in order
 */
record Survey(SeedCounts counts, List<SeedRun> alarms, SortedMap<String, List<Long>> differing) {
  /** Nothing yet. */
  static Survey empty() {
    return new Survey(SeedCounts.NONE, List.of(), new TreeMap<>());
  }

  /**
   * Runs some seeds.
   *
   * @param drawn gives the scenario of a seed
   */
  static Survey of(Protocol<?> protocol, LongFunction<Scenario> drawn, long first, int seeds) {
    SeedCounts counts = SeedCounts.NONE;
    List<SeedRun> alarms = new ArrayList<>();
    SortedMap<String, List<Long>> differing = new TreeMap<>();
    for (long seed = first; seed < first + seeds; seed++) {
      ComparingProtocol<?> comparing = new ComparingProtocol<>(protocol);
      SeedRun run = new SeedRunner(Protocols.of(List.of(comparing))).run(drawn.apply(seed));
      counts = counts.plus(run.outcome());
      if (run.failed()) {
        alarms.add(run);
      }
      for (String flaw : comparing.differing()) {
        differing.computeIfAbsent(flaw, none -> new ArrayList<>()).add(seed);
      }
    }
    return new Survey(counts, alarms, differing);
  }

  /** Both, the other with the later seeds. */
  Survey and(Survey later) {
    List<SeedRun> all = new ArrayList<>(alarms);
    all.addAll(later.alarms);
    SortedMap<String, List<Long>> seeds = new TreeMap<>();
    for (Survey survey : List.of(this, later)) {
      survey.differing.forEach(
          (flaw, more) -> seeds.computeIfAbsent(flaw, none -> new ArrayList<>()).addAll(more));
    }
    return new Survey(counts.plus(later.counts), all, seeds);
  }

  /** The seeds in which a flaw differs, in order. */
  List<Long> differing(Flaw flaw) {
    return differing.getOrDefault(flaw.id(), List.of());
  }
}
