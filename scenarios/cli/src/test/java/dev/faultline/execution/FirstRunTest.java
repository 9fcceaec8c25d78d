package dev.faultline.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.record.ReportPageDataAssembler;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.recording.Recording;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.BaselineHeadStart;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** A run that records itself, beside its baseline, gives the page that three runs in turn give. */
@Tag("system")
class FirstRunTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final String RAFT =
      """
      duration: 6s
      system: { protocol: raft, nodes: 3 }
      network: { latency: 2ms..6ms, loss: 1% }
      workload: { clients: 4, rate: 50/s }
      faults:
        - { at: 1s, for: 1s, crash: { target: leader } }
        - { at: 4s, for: 1s, pause: { target: n1 } }
      """;

  /** With this setting, {@link #RAFT} breaks an invariant before its end. */
  private static final String FLAWED = "system.flaw=R30";

  /** So many servers shorten the tail to 5 000 events. */
  private static final String BALANCER =
      """
      duration: 10s
      history: summary
      system: { protocol: balancer, nodes: 999, config: { policy: random } }
      workload: { clients: 2, rate: 500/s, work: 2ms, timeout: 1s }
      faults:
        - { at: 2s, for: 1s, crash: { target: s2 } }
        - { at: 7s, for: 2s, pause: { target: s1 } }
      """;

  private static Scenario scenario(String yaml, String... settings) {
    return new ScenarioLoader(PROTOCOLS).parse(yaml, "test", List.of(settings));
  }

  private static FirstRun first(Scenario scenario, int runs) {
    Execution execution = new ClassPathOption().execution(scenario, PROTOCOLS, false);
    return FirstRun.runner(true, runs).run(execution, Progress.NONE);
  }

  private static String page(RunRecording recorded) {
    return PackedRun.of(ReportPageDataAssembler.of(recorded, "1", ""), 1).json();
  }

  private static Recording assertPageOfRerun(Scenario scenario) {
    Execution plain = new Execution(scenario, PROTOCOLS, false);
    RunRecording expected =
        RecordingRerunResult.of(plain.run(Progress.NONE), plain, Optional.empty(), Progress.NONE)
            .recording()
            .orElseThrow();

    RunRecording actual = first(scenario, 1).recording().orElseThrow();

    assertThat(actual.recording().forgotten()).isEqualTo(expected.recording().forgotten());
    assertThat(actual.recording().changes().size())
        .isEqualTo(expected.recording().changes().size());
    assertThat(page(actual)).isEqualTo(page(expected));
    return actual.recording();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "seed=1",
        "history=summary",
        "workload={ clients: 4 }",
        "checks=[{ latency: { max: '< 1us' } }]"
      })
  void aSmallRunIsRecordedWhole(String setting) {
    assertThat(assertPageOfRerun(scenario(RAFT, setting)).forgotten()).isZero();
  }

  @Test
  void aLongRunWithoutHistoryHasItsTailRecorded() {
    Recording recording = assertPageOfRerun(scenario(BALANCER));

    assertThat(recording.steps().size()).isEqualTo(5_000);
    assertThat(recording.events()).isGreaterThan(25_000);
  }

  @Test
  void aRunWhoseCheckNeedsTheHistoryIsRecordedWhole() {
    Scenario scenario =
        scenario(
            RAFT,
            "history=summary",
            "checks=[linearizable]",
            "workload.rate=1500/s",
            "workload.clients=50",
            "duration=9s");

    Recording recording = assertPageOfRerun(scenario);

    assertThat(recording.steps().size()).isGreaterThan(50_000);
  }

  @Test
  void aRunThatStopsAtAViolationIsRecordedUpToIt() {
    assertThat(assertPageOfRerun(scenario(RAFT, FLAWED)).forgotten()).isZero();
  }

  @Test
  void aRunThatGoesOnAfterAViolationIsLeftToASecondRun() {
    Execution execution = new ClassPathOption().execution(scenario(RAFT, FLAWED), PROTOCOLS, true);

    FirstRun first = FirstRun.runner(true, 1).run(execution, Progress.NONE);

    assertThat(first.run().result().violations()).isNotEmpty();
    assertThat(first.recording()).isEmpty();
  }

  @Test
  void theBaselineDoesNotOvertakeASlowRunThatAViolationStops() {
    Execution plain = new Execution(scenario(RAFT, FLAWED), PROTOCOLS, false);
    List<RunResult> alone = new ArrayList<>();
    // This work gives the other thread the time to simulate the whole baseline.
    Progress slow =
        share -> {
          if (alone.size() < 20) {
            alone.add(plain.run(Progress.NONE).result());
          }
        };

    RunResult result = FirstRun.unrecorded(plain.ofBuiltInCode(), slow).run().result();

    assertThat(result.violations()).isNotEmpty();
    assertThat(successesOfBaseline(result))
        .isPositive()
        .isEqualTo(successesOfBaseline(alone.getFirst()));
  }

  private static long successesOfBaseline(RunResult result) {
    return result.traffic().serviceLevels().baseline().succeeded(0, Long.MAX_VALUE);
  }

  @Test
  void aRunThatIsTooLargeIsNotRecorded() {
    assertThat(first(scenario(RAFT), 1_000_000).recording()).isEmpty();
  }

  @Test
  void codeThatMayBeTheUsersIsLeftToASecondRun() {
    Execution execution = new Execution(scenario(RAFT), PROTOCOLS, false);

    assertThat(FirstRun.runner(true, 1).run(execution, Progress.NONE).recording()).isEmpty();
  }

  @Test
  void aBuiltInProtocolWithAClassPathMayRunTheUsersCode() {
    ClassPathOption option = new ClassPathOption();
    new CommandLine(CommandSpec.create()).addMixin("code", option).parseArgs("-cp", "policies");

    Execution execution = option.execution(scenario(BALANCER), PROTOCOLS, false);

    assertThat(execution.withParallelBaseline()).isEmpty();
    assertThat(FirstRun.runner(true, 1).run(execution, Progress.NONE).recording()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 1000000", "2500000000, 1000000", "3000000000, 1000000", "3000000000, 777"})
  void theBaselineOfARunThatEndsEarlyIsTheSameAfterAnyHeadStart(long nanos, int maxEntries) {
    Scenario scenario = scenario(RAFT);
    PreparedRun own = scenario.prepare(PROTOCOLS);
    BaselineHeadStart headStart = new BaselineHeadStart(own.deployment(), own.settings());
    AtomicInteger entries = new AtomicInteger();
    headStart.advanceTo(nanos, () -> entries.getAndIncrement() < maxEntries);
    assertThat(entries).hasValueLessThanOrEqualTo(maxEntries + 1);

    ServiceLevels continued = baselineOfThreeSeconds(scenario, headStart::handOverTo);

    ServiceLevels expected = baselineOfThreeSeconds(scenario, run -> {});
    assertThat(continued.succeeded(0, Long.MAX_VALUE))
        .isPositive()
        .isEqualTo(expected.succeeded(0, Long.MAX_VALUE));
    assertThat(continued.gapsBetweenSuccesses(1)).isEqualTo(expected.gapsBetweenSuccesses(1));
  }

  private static ServiceLevels baselineOfThreeSeconds(
      Scenario scenario, Consumer<Simulation> beforeEnd) {
    Simulation run =
        new SimulationFactory(scenario, PROTOCOLS, SimulationStartListener.NONE)
            .start(Options.DEFAULT);
    run.runUntil(Duration.ofSeconds(3));
    beforeEnd.accept(run);
    return run.finish().traffic().serviceLevels().baseline();
  }
}
