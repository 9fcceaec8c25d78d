package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Lie;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import net.jqwik.api.Example;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fault {@code traitor} in a user's protocol, from the scenario file to the shrunk failure. */
@Tag("system")
@net.jqwik.api.Tag("system")
class TraitorFaultTest {
  private static final Protocols PROTOCOLS =
      Protocols.of(List.of(new Beacon(), new RaftProtocol()));

  private static Scenario load(String faults, String... overrides) {
    String text =
        "duration: 1s\nrecovery: false\nsystem: { protocol: beacon }\nfaults: [" + faults + "]";
    return new ScenarioLoader(PROTOCOLS).parse(text, "beacon.yaml", List.of(overrides));
  }

  private static RunResult run(Scenario scenario) {
    return new SeedRunner(PROTOCOLS).run(scenario).result();
  }

  private static Scenario reread(Scenario scenario) {
    return new ScenarioLoader(PROTOCOLS)
        .parse(
            new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty()), "printed", List.of());
  }

  private static long traitors(List<Fault> faults) {
    return faults.stream().filter(fault -> fault.effect() instanceof Effect.Traitor).count();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { send: nothing }                             | 10
          { send: nothing, to: n2 }                     | 5
          { send: original, to: n2 }, { send: nothing } | 5
          { send: original, after: 600ms }              | 2
          """)
  void theFirstMatchingLieAppliesWhileTheFaultLasts(String lies, int unsent) {
    RunResult result =
        run(load("{ at: 0s, for: 500ms, traitor: { target: n1, lies: [" + lies + "] } }"));

    assertThat(result.messages()).isEqualTo(run(load("")).messages() - unsent);
    assertThat(result.computeIdleFaults()).isEmpty();
  }

  @Test
  void aShareOfMessagesIsHitAndTheRecordingReplays() {
    Scenario scenario =
        load(
            "{ at: 0s, traitor: { target: { random: 1 }, lies: [{ send: nothing, share: 25% }] } }",
            "duration=20s");
    RunResult result = run(scenario);

    assertThat(run(load("", "duration=20s")).messages() - result.messages()).isBetween(70L, 130L);
    assertThat(run(reread(scenario.recording(result, "test"))).fingerprint())
        .isEqualTo(result.fingerprint());
  }

  @Test
  void invariantsKnowWhoIsLoyal() {
    assertThat(run(load("{ at: 0s, traitor: { target: n1 } }")).violations()).hasSize(1);
    assertThat(run(load("{ at: 0s, traitor: { target: all } }")).violations()).isEmpty();
  }

  @Test
  void aLieThatChangesNothingIsReported() {
    assertThat(
            run(load("{ at: 0s, traitor: { target: n1, lies: [{ send: original }] } }"))
                .computeIdleFaults())
        .hasSize(1);
  }

  @Test
  void theBudgetCountsEveryServerThatWasEverATraitor() {
    Scenario same = load("{ every: 400ms, for: 100ms, traitor: { target: n1 } }");
    Scenario two =
        load(
            "{ at: 0s, for: 100ms, traitor: { target: n1 } }, { at: 500ms, traitor: { target: n2, lies: [] } }");

    assertThat(FaultBudgetCheck.permits(same, PROTOCOLS)).isTrue();
    assertThat(FaultBudgetCheck.permits(two, PROTOCOLS)).isFalse();
    assertThat(ScenarioDiagnostics.of(two, PROTOCOLS).stream().map(Diagnostic::sentence).toList())
        .containsExactly("the faults can turn 2 of 3 nodes into traitors; beacon tolerates 1");
    assertThat(reread(two)).isEqualTo(two);
  }

  @Test
  void badInputHasItsPlace() {
    assertThatThrownBy(() -> load("{ at: 0s, traitor: { target: n1, lies: [{ send: negate }] } }"))
        .hasMessageContainingAll("beacon.yaml:4:", "negated");
    assertThatThrownBy(() -> load("{ at: 0s, traitor: { target: n1 } }", "system.protocol=raft"))
        .hasMessageContainingAll("beacon.yaml:4:", "raft supports no Byzantine faults");
  }

  @Test
  void campaignsDrawUpToTheBudget() {
    Scenario base = load("", "fuzz={ nodes: 7, faults: [traitor] }");
    List<Scenario> drawn =
        LongStream.rangeClosed(1, 30)
            .mapToObj(seed -> new Swarm(PROTOCOLS).draw(base, seed))
            .toList();

    assertThat(drawn).extracting(each -> traitors(each.faults())).containsOnly(0L, 1L, 2L);
    drawn.subList(0, 5).forEach(each -> assertThat(reread(each)).isEqualTo(each));
  }

  @Example
  void arbitrariesGenerateUpToTheBudget() {
    assertThat(
            FaultlineArbitraries.of(new Beacon())
                .faultSchedules()
                .sampleStream()
                .limit(60)
                .map(TraitorFaultTest::traitors))
        .containsOnly(0L, 1L);
  }

  @Test
  void shrinkingLeavesOneTraitorWithOnePlainLie() {
    Scenario failing =
        load(
            "{ at: 0s, traitor: { target: [n1, n2], lies: [{ send: nothing, share: 10% }, { send: negated, message: Value, share: 50%, after: 20ms }] } }",
            "system.nodes=6");

    Scenario minimal =
        new Shrinker(PROTOCOLS, "test", new ShrinkLimits(1_500, Duration.ofMinutes(10)))
            .shrink(failing)
            .orElseThrow()
            .scenario();

    assertThat(minimal.system().nodes()).hasSize(3);
    assertThat(minimal.faults())
        .singleElement()
        .extracting(Fault::effect)
        .isInstanceOfSatisfying(
            Effect.Traitor.class,
            traitor -> {
              assertThat(traitor.named()).hasSize(1);
              assertThat(traitor.lies()).containsExactly(Lie.of("negated"));
            });
  }

  @Test
  void shrinkingDropsAReceiverThatIsTheTraitor() {
    Scenario minimal =
        new Shrinker(PROTOCOLS, "test", new ShrinkLimits(1_500, Duration.ofMinutes(10)))
            .shrink(
                load(
                    "{ at: 0s, traitor: { target: n1, lies: [{ send: negated, to: [n2, n1] }] } }"))
            .orElseThrow()
            .scenario();
    assertThat(((Effect.Traitor) minimal.faults().getFirst().effect()).lies())
        .singleElement()
        .satisfies(lie -> assertThat(lie.to()).hasSizeLessThan(2));
  }
}
