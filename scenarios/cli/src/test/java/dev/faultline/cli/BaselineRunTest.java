package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.LOOPING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.Campaign;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.ImpactThreshold.TimeToRecover;
import dev.faultline.metrics.Threshold;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The run of the same seed without faults, and the figures that depend on it. */
@Tag("system")
class BaselineRunTest {
  private static final String CLOSED_LOOP =
      """
      duration: 10s
      system: { protocol: raft, nodes: 3 }
      network: { latency: 20ms..60ms }
      workload: { clients: 4 }
      faults: [{ at: 3s, for: 4s, crash: { target: leader } }]
      skipChecks: [linearizable]
      """;

  private static final String ONE_OF_MANY =
      """
      duration: 30s
      system: { protocol: balancer, nodes: 50, config: { policy: random } }
      workload: { clients: 1, rate: 200/s, work: 2ms, timeout: 30s }
      faults: [{ at: 10s, for: 10s, pause: { target: s1 } }]
      """;

  private final PreparedRun closedLoop = prepare(CLOSED_LOOP);

  private static PreparedRun prepare(String yaml, String... settings) {
    Protocols protocols = Protocols.installed();
    return new ScenarioLoader(protocols).parse(yaml, "test", List.of(settings)).prepare(protocols);
  }

  private static Simulation simulation(String yaml, String... settings) {
    PreparedRun run = prepare(yaml, settings);
    return new Simulation(run.deployment(), run.settings(), run.options());
  }

  private RunResult run(RunSettings settings) {
    return new Simulation(closedLoop.deployment(), settings, prepare(CLOSED_LOOP).options()).run();
  }

  private static long succeededWithoutFaults(RunResult result) {
    return result.traffic().serviceLevels().baseline().succeeded(0, Long.MAX_VALUE);
  }

  @Test
  void aReplayOfAClosedLoopHasTheBaselineOfTheOriginalRun() {
    RunResult original = run(closedLoop.settings());
    RunResult replayed =
        run(closedLoop.settings().replaying(original.actions(), original.operations()));

    assertThat(succeededWithoutFaults(replayed)).isEqualTo(succeededWithoutFaults(original));
    assertThat(replayed.traffic().computeDisruptions())
        .isEqualTo(original.traffic().computeDisruptions());
  }

  @Test
  void theBaselineOfAShrunkRecordingHasOnlyItsOperations() {
    RunResult original = run(closedLoop.settings());
    RunResult shrunk =
        run(
            closedLoop
                .settings()
                .replaying(original.actions(), original.operations().subList(20, 23)));

    assertThat(succeededWithoutFaults(shrunk)).isEqualTo(3);
  }

  @Test
  void operationsThatAreOpenAtTheEndOfTheBaselineUseNoErrorBudget() {
    RunResult result =
        simulation(
                ONE_OF_MANY,
                "slo={ availability: 99.9% }",
                "system.config.policy=least-requests",
                "system.nodes=200",
                "workload.rate=50/s",
                "workload.work={ exponential: { mean: 1s } }")
            .run();
    ServiceLevels baseline = result.traffic().serviceLevels().baseline();

    assertThat(baseline.lost(0, Long.MAX_VALUE)).isZero();
    assertThat(ErrorBudget.of(result.ending()).orElseThrow().usedWithoutFaults()).isZero();
  }

  /** A last-in, first-out queue serves its oldest requests at once if the load stops. */
  @Test
  void theBaselineLosesWhatTheScenarioLosesWithoutFaults() {
    String yaml =
        """
        duration: 20s
        system: { protocol: balancer, nodes: 1, config: { workers: 1, queue: 40, queuePolicy: lifo } }
        workload: { clients: 2, rate: 105/s, work: { exponential: { mean: 10ms } }, timeout: 4s }
        faults: [{ at: 2s, for: 1s, pause: { target: s1 } }]
        """;
    ServiceLevels calm = simulation(yaml, "faults=[]").run().traffic().serviceLevels();

    ServiceLevels baseline = simulation(yaml).run().traffic().serviceLevels().baseline();

    assertThat(baseline.failures(0, Long.MAX_VALUE))
        .isNotEmpty()
        .isEqualTo(calm.failures(0, Long.MAX_VALUE));
  }

  @Test
  void theBaselineEndsWithItsRunThoughOperationsStayOpen() {
    Simulation run =
        simulation(
            CLOSED_LOOP,
            "system.nodes=1",
            "network.loss=100%",
            "workload.timeout=100h",
            "faults=[{ at: 2s, for: 1s, pause: { target: n1 } }]");
    ServiceLevels levels = run.run().traffic().serviceLevels();
    long own = run.progress();

    levels.baseline();

    assertThat(run.progress()).isBetween(own + 1, 3 * own);
  }

  @Test
  void fewOperationsThatHangBeyondTheLimitAreNoRecovery() {
    Ending ending = simulation(ONE_OF_MANY).run().ending();

    assertThat(new TimeToRecover(Threshold.parse("< 2s")).judge(ending).verdict())
        .isEqualTo(Verdict.VIOLATION);
    assertThat(new TimeToRecover(Threshold.parse("< 11s")).judge(ending).verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void briefFaultsDoNotTakeOverTheErrorsOfALastingOne() {
    String yaml =
        """
        duration: 20s
        system: { protocol: balancer, nodes: 4, config: { policy: random } }
        network: { latency: 100us }
        workload: { clients: 2, rate: 300/s, work: 100us, timeout: 20ms }
        faults:
          - { at: 1s, crash: { target: s1 } }
          - { every: 100ms, for: 50ms, crash: { target: s2 } }
        """;

    assertThat(simulation(yaml).run().impacts())
        .filteredOn(impact -> impact.fault().label().equals("crash s1"))
        .singleElement()
        .satisfies(impact -> assertThat(impact.recover().nanos()).isGreaterThan(18_000_000_000L));
  }

  @Test
  void aPassingAvailabilityGateStartsNoBaseline() {
    Simulation gated =
        simulation(ONE_OF_MANY, "checks=[balancer, { availability: { atLeast: 99% } }]");
    Simulation plain = simulation(ONE_OF_MANY, "checks=[balancer]");

    assertThat(gated.run().verdict()).isEqualTo(plain.run().verdict());
    assertThat(gated.progress()).isEqualTo(plain.progress());
  }

  @Test
  void theSummaryOfARunThatMeetsAStatedLatencyStartsNoBaseline() {
    String harmless = "faults=[{ at: 10s, for: 5s, slow: { target: s1, factor: 1.1x } }]";
    Simulation run = simulation(ONE_OF_MANY, "duration=20s", "slo.latency=1s", harmless);
    RunResult result = run.run();

    new ServiceLevelFormatter(result).simulateBaselineIfNeeded();
    long afterSummary = run.progress();
    result.traffic().serviceLevels().baseline();

    assertThat(run.progress()).isGreaterThan(afterSummary);
  }

  @Test
  void aRunThatOmitsRerunsStartsNoneAndClaimsNoImpact() {
    Simulation run = simulation(CLOSED_LOOP);
    RunResult result = run.run();
    long afterRun = run.progress();

    result.traffic().serviceLevels().omitReruns();
    new ServiceLevelFormatter(result).simulateBaselineIfNeeded();

    assertThat(result.impacts()).isEmpty();
    assertThat(run.progress()).isEqualTo(afterRun);
    assertThat(simulation(CLOSED_LOOP).run().impacts()).isNotEmpty();
  }

  /** The crash of the leader delays operations, so every figure of outages needs the baseline. */
  @Test
  void aPassingSeedOfACampaignStartsNoBaseline() {
    Protocols protocols = Protocols.installed();
    Scenario scenario = new ScenarioLoader(protocols).parse(CLOSED_LOOP, "test", List.of());
    List<Simulation> started = new ArrayList<>();
    List<SeedRun> runs = new ArrayList<>();

    Campaign.runUntil(
        CampaignSettings.of(new Seeds(scenario.seed(), 1)),
        Search.RANDOM.over(seed -> scenario, changed -> true),
        new SeedRunner(protocols).withListener((each, run) -> run.ifPresent(started::add)),
        runs::add);
    long afterCampaign = started.getFirst().progress();
    runs.getFirst().result().traffic().serviceLevels().baseline();

    assertThat(runs).extracting(SeedRun::outcome).containsExactly(SeedOutcome.PASSED);
    assertThat(started.getFirst().progress())
        .as("the baseline is simulated only once, so it advances only if the campaign left it out")
        .isGreaterThan(afterCampaign);
  }

  @Test
  void aHandlerThatHangsOnlyWithoutFaultsIsReported(@TempDir Path folder) {
    Shell shell = Shell.in(folder);
    Path scenario =
        shell.scenario(LOOPING, "recovery: false", "faults: [{ at: 0s, crash: { target: n1 } }]");

    assertThat(shell.probe("run", scenario, "--no-files", "--hang-after", "200ms").toString())
        .contains("never returned");
  }
}
