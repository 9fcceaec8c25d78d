package dev.faultline.laws;

import static dev.faultline.laws.ProtocolSample.PROTOCOLS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.check.Invariant;
import dev.faultline.check.Validation;
import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Adding a check never removes one. Only {@code skipChecks} does, and the summary says so. */
@Tag("system")
class AddedCheckLawTest {
  private static final String GATE = "{ messagesPerOperation: '< 1000000' }";

  /** An isolated leader answers reads from its stale state. */
  private static final String STALE_READS =
      """
      duration: 8s
      system: { protocol: raft, nodes: 3, flaw: R24 }
      workload: { clients: 5, rate: 80/s, keys: { count: 1 } }
      faults: [{ every: 3s, from: 1s, for: 2s, partition: { isolate: leader } }]
      checks: [{ availability: { atLeast: 50% } }]
      """;

  @TempDir private Path folder;

  static Stream<ProtocolSample> protocols() {
    return ProtocolSample.all();
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void everyListKeepsTheDefaults(ProtocolSample sample) {
    List<String> defaults = checked(sample.load("checks=null"));

    assertThat(defaults).isNotEmpty();
    for (String entry : List.of(GATE, sample.protocol(), defaults.getFirst(), defaults.getLast())) {
      assertThat(checked(sample.load("checks=[" + entry + "]"))).as(entry).containsAll(defaults);
    }
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void skippingRemovesOnlyThatCheckFromTheRunItsFileAndItsCampaign(ProtocolSample sample) {
    List<String> defaults = checked(sample.load("checks=null"));
    for (String name : List.of(defaults.getFirst(), defaults.getLast())) {
      Scenario scenario = sample.load("checks=null", "skipChecks=[" + name + "]");

      assertThat(checked(scenario))
          .isEqualTo(defaults.stream().filter(other -> !other.equals(name)).toList());
      assertThat(reloaded(scenario)).isEqualTo(scenario);
      for (long seed = 2; seed < 6; seed++) {
        Scenario drawn = new Swarm(PROTOCOLS).untargeted().scenario(scenario, seed);
        assertThat(checked(drawn)).doesNotContain(name).isEqualTo(checked(reloaded(drawn)));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void aGateHidesNoViolation(Frontend frontend) throws IOException {
    Done all = frontend.run(staleReads());
    Done history = frontend.run(staleReads(), "skipChecks=[raft]");

    assertThat(all.exit()).as(all.output()).isOne();
    assertThat(history.exit()).as(history.output()).isOne();
    assertThat(history.output()).contains("linearizable");
  }

  @ParameterizedTest
  @EnumSource
  void skippedChecksAreNamed(Frontend frontend) throws IOException {
    Done done = frontend.run(staleReads(), "skipChecks=[raft, linearizable]");

    assertThat(done.exit()).as(done.output()).isZero();
    if (frontend.isCommand()) {
      assertThat(done.output())
          .contains("skipChecks leaves out the invariants of raft, linearizable");
    }
  }

  @Test
  void aSkippedCheckIsSkippedInTheRegressionCorpusToo() throws IOException {
    String fuzz = "fuzz " + staleReads() + " --seeds 1 --no-shrink --out " + folder.resolve("out");
    assertThat(InProcess.runConcise(fuzz.split(" ", -1)).exit()).isOne();

    Done done =
        InProcess.runConcise((fuzz + " --set skipChecks=[raft,linearizable]").split(" ", -1));

    assertThat(done.exit()).as(done.output()).isZero();
  }

  private Path staleReads() throws IOException {
    return Files.writeString(folder.resolve("stale-reads.yaml"), STALE_READS);
  }

  private static Scenario reloaded(Scenario scenario) {
    String text = new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty());
    return new ScenarioLoader(PROTOCOLS).parse(text, scenario.name(), List.of());
  }

  private static List<String> checked(Scenario scenario) {
    PreparedRun run = scenario.prepare(PROTOCOLS);
    return Stream.concat(
            run.validations().stream().map(Validation::name),
            run.invariants().stream().map(Invariant::name))
        .toList();
  }
}
