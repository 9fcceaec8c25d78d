package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.score.DefaultFuzzScorer;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the seeds of {@code fuzz} find in these protocols, starting from an ordinary scenario. */
class DefaultCampaignScoreTest {
  private static final int SEEDS = 500;

  /** Below the measured share, because each change of the generator draws other scenarios. */
  private static final double MIN_SHARE_FOUND = 0.75;

  private static final double MIN_SHARE_BY_HISTORY = 0.5;

  /** Leaves out the protocols' invariants, as {@code score} does. */
  private static final boolean BY_HISTORY = Boolean.getBoolean("faultline.scores.byHistory");

  @Tag("nightly")
  @Test
  void mostFlawsAreFound() {
    List<String> rows = new ArrayList<>();
    int found = 0;
    for (String protocol : Benchmark.protocols()) {
      for (Flaw flaw : Benchmark.PROTOCOLS.require(protocol).flaws()) {
        OptionalLong seed = failures(protocol, flaw.id(), SEEDS).findFirst();
        found += seed.isPresent() ? 1 : 0;
        rows.add(
            protocol
                + " "
                + flaw.id()
                + ": "
                + (seed.isPresent() ? "seed " + seed.getAsLong() : "missed"));
      }
    }
    System.out.println(String.join("\n", rows) + "\n" + found + " of " + rows.size() + " found");

    assertThat((double) found / rows.size())
        .isGreaterThanOrEqualTo(BY_HISTORY ? MIN_SHARE_BY_HISTORY : MIN_SHARE_FOUND);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("com.example.Benchmark#protocols")
  void aCorrectProtocolPassesAndServesClients(String protocol) {
    int seeds = Integer.getInteger("faultline.scores.seeds", 2_000);
    SeedRunner runner = new SeedRunner(Benchmark.PROTOCOLS);
    LongFunction<Scenario> scenarios =
        new Swarm(Benchmark.PROTOCOLS).scenarios(Benchmark.ordinary(protocol));

    Map<SeedOutcome, List<Long>> outcomes =
        LongStream.rangeClosed(1, seeds)
            .boxed()
            .collect(Collectors.groupingBy(seed -> runner.run(scenarios.apply(seed)).outcome()));

    assertThat(outcomes.getOrDefault(SeedOutcome.FAILED, List.of())).isEmpty();
    assertThat(outcomes.getOrDefault(SeedOutcome.IDLE, List.of())).hasSizeLessThan(seeds * 3 / 100);
  }

  /** The lease of {@code outbox} is an integer setting, and far longer than the default scale. */
  @Tag("system")
  @Test
  void faultsOutlastTimeoutsThatTheSettingsDoNotShow() {
    assertThat(failures("outbox", "retries-exhausted", 40).count()).isGreaterThan(5);
  }

  private static LongStream failures(String protocol, String flaw, int seeds) {
    Protocols flawed = Benchmark.planted(protocol, flaw);
    LongFunction<Scenario> scenarios = new Swarm(flawed).scenarios(Benchmark.ordinary(protocol));
    SeedRunner runner = new SeedRunner(flawed);
    return LongStream.rangeClosed(1, seeds)
        .filter(seed -> runner.run(withSelectedChecks(scenarios.apply(seed))).failed());
  }

  private static Scenario withSelectedChecks(Scenario scenario) {
    return BY_HISTORY ? DefaultFuzzScorer.withoutInvariants(scenario) : scenario;
  }
}
