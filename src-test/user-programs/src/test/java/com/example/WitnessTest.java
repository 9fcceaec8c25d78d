package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.Benchmark.Bug;
import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each planted bug is real: its witness fails with it, and passes without it. */
@Tag("system")
class WitnessTest {
  /** Most seeds of a witness show its bug, but what a crash loses is a matter of chance. */
  private static final int SEEDS = 8;

  private static final int SAMPLE_PER_SERVER = 2;

  private final Protocols protocols = Protocols.installed();

  static Stream<Bug> sample() {
    List<Bug> bugs = Benchmark.bugs();
    return Benchmark.servers().stream()
        .flatMap(server ->
            bugs.stream().filter(bug -> bug.server().equals(server)).limit(SAMPLE_PER_SERVER));
  }

  @ParameterizedTest
  @MethodSource("sample")
  void someWitnessesFailOnlyWithTheirBugs(Bug bug) {
    everyWitnessFailsOnlyWithItsBug(bug);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("com.example.Benchmark#bugs")
  void everyWitnessFailsOnlyWithItsBug(Bug bug) {
    SeedRun failure =
        IntStream.rangeClosed(1, SEEDS)
            .mapToObj(seed -> run(bug, "seed=" + seed))
            .filter(run -> run.failed() && run.scenario().expect().metBy(run.result()))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no seed shows " + bug));
    SeedRun correct = run(bug, "seed=" + failure.seed(), Benchmark.planting("none"));

    assertThat(correct.result().violations()).as("%s switched off", bug).isEmpty();
    assertThat(correct.outcome()).as("%s switched off", bug).isEqualTo(SeedOutcome.PASSED);
  }

  private SeedRun run(Bug bug, String... settings) {
    return new SeedRunner(protocols)
        .run(new ScenarioLoader(protocols).load(bug.witness(), List.of(settings)));
  }
}
