package dev.faultline.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.shrink.MinimalScenarioFormatter;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.library.BuiltInModels;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Writes the generated, recorded and shrunk scenarios of every protocol, and reads them back. */
@Tag("system")
@Execution(ExecutionMode.CONCURRENT)
class ScenarioRoundTripTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final ScenarioWriter WRITER = new ScenarioWriter(PROTOCOLS);
  private static final Swarm SWARM = new Swarm(PROTOCOLS);
  private static final int SEEDS = Integer.getInteger("faultline.roundTrip.seeds", 8);
  private static final ShrinkLimits EFFORT = new ShrinkLimits(60, Duration.ofMinutes(1));

  static List<String> protocols() {
    return BuiltInModels.names();
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("protocols")
  void aGeneratedScenarioReadsBackEqual(String protocol) {
    Scenario base = parse("system: { protocol: " + protocol + " }");
    for (long seed = 1; seed <= SEEDS; seed++) {
      Swarm swarm = seed % 4 == 0 ? SWARM.beyondBudget() : SWARM;
      Search search = seed % 2 == 0 ? Search.RANDOM : Search.PCT;
      Scenario drawn = search.over(each -> swarm.draw(base, each)).next(seed).scenario();

      // The seed would run the base, which has no workload, in place of an invalid scenario.
      assertThat(drawn.workload()).as("the workload of seed %d", seed).isPresent();
      assertReadsBack(drawn);
    }
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void aRecordingReadsBackEqualAndReplays(String protocol) {
    Scenario drawn = SWARM.draw(shortRuns(protocol), 1);
    RunResult result = run(drawn);

    Scenario loaded = assertReadsBack(drawn.recording(result, "1"));

    assertThat(run(loaded).fingerprint()).isEqualTo(result.fingerprint());
  }

  /** A gate that no run can meet gives each protocol a failure, whether or not it has flaws. */
  @ParameterizedTest
  @MethodSource("protocols")
  void aShrunkScenarioReadsBackEqualAndFailsAgain(String protocol) {
    Scenario base =
        shortRuns(protocol, "checks=[{ latency: { max: '< 1ns' } }]", "fuzz.keep=[checks]");
    Shrinker shrinker = new Shrinker(PROTOCOLS, "1", EFFORT);
    ShrinkResult minimal =
        LongStream.rangeClosed(1, 20)
            .mapToObj(seed -> shrinker.shrink(SWARM.draw(base, seed)))
            .flatMap(Optional::stream)
            .findFirst()
            .orElseThrow();

    String text = MinimalScenarioFormatter.of(minimal, PROTOCOLS, "faultline run minimal.yaml");
    RunResult again = run(parse(text));

    assertReadsBack(minimal.scenario());
    assertThat(again.fingerprint()).as(text).isEqualTo(minimal.result().fingerprint());
    assertThat(again.violations().getFirst().message()).isEqualTo(minimal.violation().message());
  }

  private static Scenario shortRuns(String protocol, String... overrides) {
    String text = "system: { protocol: " + protocol + " }\nworkload: {}\nfuzz: { duration: 2s }";
    return new ScenarioLoader(PROTOCOLS).parse(text, "round-trip", List.of(overrides));
  }

  /** Checks both notations, and returns what the abbreviated one loads as. */
  private static Scenario assertReadsBack(Scenario scenario) {
    String full = WRITER.print(scenario, Optional.empty());
    String brief = WRITER.printBriefly(scenario);
    Scenario loaded = parse(brief);
    assertThat(parse(full)).as(full).isEqualTo(scenario);
    assertThat(loaded).as(brief).isEqualTo(scenario);
    return loaded;
  }

  private static Scenario parse(String text) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "round-trip", List.of());
  }

  private static RunResult run(Scenario scenario) {
    return new SeedRunner(PROTOCOLS).run(scenario).result();
  }
}
