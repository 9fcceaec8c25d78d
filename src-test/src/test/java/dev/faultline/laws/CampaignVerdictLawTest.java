package dev.faultline.laws;

import static dev.faultline.laws.ProtocolSample.PROTOCOLS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.GuaranteedConsistencyModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A campaign fails whenever {@code run} does, whichever seeds it has. It checks a stated model in
 * every seed, and is undecided if most seeds have nothing to judge.
 */
@Tag("system")
class CampaignVerdictLawTest {
  private static final String MISSED = "checks=[{ messagesPerOperation: '< 0.0001' }]";

  private static final String FAILOVER =
      """
      duration: 8s
      system: { protocol: raft, config: { electionTimeout: 900ms..1s } }
      workload: { clients: 3, rate: 60/s, open: unlimited, timeout: 300ms }
      faults: [{ at: 4s, for: 2s, crash: { target: leader } }]
      checks: [{ availability: { atLeast: 99% } }]
      """;

  @TempDir private Path folder;

  static Stream<ProtocolSample> protocols() {
    return ProtocolSample.all();
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("protocols")
  void aMissedGateFailsTheCampaignOfEveryProtocol(ProtocolSample sample) {
    Done done = Frontend.FUZZ.run(sample.file(), MISSED);

    assertThat(done.exit()).as(done.output()).isOne();
    assertThat(done.output()).contains("(messagesPerOperation)", "skipChecks");
  }

  @ParameterizedTest
  @EnumSource
  void aMissedGateFailsAndAMetOnePasses(Frontend frontend) throws IOException {
    Done missed = frontend.run(failover());
    Done met = frontend.run(failover(), "checks=[{ availability: { atLeast: 70% } }]");
    Done skipped = frontend.run(failover(), "skipChecks=[availability]");

    assertThat(missed.exit()).as(missed.output()).isOne();
    assertThat(missed.output()).contains("availability");
    assertThat(met.exit()).as(met.output()).isZero();
    assertThat(skipped.exit()).as(skipped.output()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void anUndecidedRunIsNoPass(Frontend frontend) throws IOException {
    Done done = frontend.run(failover(), "checks=[{ latency: { p99: '< 10s' } }]");

    assertThat(done.exit()).as(done.output()).isEqualTo(frontend.isCommand() ? 2 : 1);
  }

  @ParameterizedTest
  @EnumSource
  void aScenarioWhoseFaultNeverBeginsIsNoPass(Frontend frontend) throws IOException {
    String never = "faults=[{ on: { fact: BecameLeader, nth: 9 }, crash: { target: leader } }]";
    Done done = frontend.run(failover(), never, "checks=null");

    assertThat(done.exit()).as(done.output()).isEqualTo(frontend.isCommand() ? 2 : 1);
  }

  @Test
  void anExpectedMissExcusesNoBugInOtherSeeds() throws IOException {
    String expected = "expect={ violation: availability }";

    assertThat(Frontend.FUZZ.run(failover(), expected).exit()).isZero();

    Done withBug =
        InProcess.runConcise(
            "fuzz",
            failover().toString(),
            "--set",
            expected,
            "--set",
            "system.flaw=R13",
            "--seeds",
            "2..4",
            "--no-shrink",
            "--no-files");

    assertThat(withBug.exit()).isOne();
    assertThat(withBug.output()).containsPattern("VIOLATION .* lowered the match index");
  }

  @ParameterizedTest
  @EnumSource
  void aDiagnosticThatIsAnErrorFails(Frontend frontend) throws IOException {
    Done done =
        frontend.run(
            failover(),
            "checks=null",
            "slo.latency=1ms",
            "diagnostics={ error: [checks/uncovered-problem] }");

    assertThat(done.exit()).as(done.output()).isOne();
    assertThat(done.output()).contains("checks/uncovered-problem");
  }

  @Test
  void gatesJudgeTheOtherSeedsThatRunAsWritten() throws IOException {
    Done done =
        InProcess.runConcise(
            "fuzz", failover().toString(), "--seeds", "50..52", "--no-shrink", "--no-files");

    assertThat(done.output()).contains("1 of 3 seeds failed; found at seed 51");
  }

  @Test
  void aStoredMissNoLongerFailsOnceTheScenarioMeetsItsGate() throws IOException {
    String[] fuzz = {
      "fuzz", failover().toString(), "--seeds", "2..4", "--out", folder.resolve("out").toString()
    };
    assertThat(InProcess.runConcise(fuzz).exit()).isOne();
    assertThat(InProcess.runConcise(fuzz).output()).contains("still fails");

    Files.writeString(failover(), FAILOVER.replace("timeout: 300ms", "timeout: 3s"));
    Done corrected = InProcess.runConcise(fuzz);

    assertThat(corrected.exit()).as(corrected.output()).isZero();
  }

  @Test
  void aSweepThatVariesASettingLooksForTheLimit() throws IOException {
    Done done =
        InProcess.runConcise(
            "sweep", failover().toString(), "--vary", "workload.timeout=300ms,3s", "--no-files");

    assertThat(done.exit()).as(done.output()).isZero();
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void everySeedChecksAStatedModelWithoutAFalseAlarm(ProtocolSample sample) {
    AvailableChecks available = AvailableChecks.of(sample.load(), PROTOCOLS);
    for (ConsistencyModel model : ConsistencyModel.strongest(available.models())) {
      Scenario base = sample.load("checks=[" + model.key() + "]");
      LongFunction<Scenario> seeds = new Swarm(PROTOCOLS).untargeted().scenarios(base);
      for (long seed = 2; seed < 30; seed++) {
        Scenario drawn = seeds.apply(seed);

        assertThat(drawn.checks()).contains(Check.of(model));
        if (isGuaranteed(model, base)) {
          assertThat(isGuaranteed(model, drawn)).as("seed %d", seed).isTrue();
        } else {
          assertThat(drawn.system().config()).isEqualTo(base.system().config());
        }
      }
    }
  }

  private static boolean isGuaranteed(ConsistencyModel model, Scenario scenario) {
    return GuaranteedConsistencyModels.of(
            PROTOCOLS.deploy(scenario.system()), scenario.workload().orElseThrow().service())
        .includes(model);
  }

  @ParameterizedTest
  @EnumSource(names = {"FUZZ", "JUNIT_CAMPAIGN"})
  void aModelThatTheSettingsDoNotGiveIsViolatedInDrawnSeeds(Frontend frontend) throws IOException {
    Path file =
        write(
            """
            duration: 1s
            system: { protocol: two-phase-commit, config: { isolation: read-committed } }
            workload: { service: list-append, clients: 1, rate: 10/s }
            checks: [serializable]
            fuzz: { clients: 8, keys: 2 }
            """);

    assertThat(Frontend.RUN.run(file).exit()).isZero();
    assertThat(frontend.run(file).output()).contains("VIOLATION", "(serializable)");
  }

  @Test
  void aCampaignThatCanInjectNoneOfItsFaultsIsUndecided() throws IOException {
    Path file = write("duration: 2s\nsystem: { protocol: raft }\nworkload: { clients: 2 }\n");

    assertThat(Frontend.FUZZ.run(file, "fuzz.faults=[traitor]").exit()).isEqualTo(2);
    assertThat(Frontend.FUZZ.run(file, "fuzz.faults=[traitor, crash]").exit()).isZero();
    assertThat(Frontend.FUZZ.run(file, "fuzz.faults=[]").exit()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void anUpgradeThatNoFaultAppliesIsNoPass(Frontend frontend) throws IOException {
    Done done = frontend.run(failover(), "system.upgrade={ heartbeat: 40ms }", "checks=null");

    assertThat(done.exit()).as(done.output()).isEqualTo(frontend.isCommand() ? 2 : 1);
  }

  @Test
  void aCampaignWhoseSeedsMostlyTimeOutIsUndecided() throws IOException {
    Path file =
        write(
            """
            duration: 2s
            system: { protocol: multi-paxos }
            workload: { clients: 2, rate: 20/s }
            fuzz: { timeout: 1ms, latency: 10ms, duration: 1s }
            """);

    Done done = InProcess.runConcise("fuzz", file.toString(), "--seeds", "10", "--no-files");

    assertThat(done.exit()).as(done.output()).isEqualTo(2);
    assertThat(done.output()).containsPattern("no operation succeeded in \\d of 10");
  }

  private Path failover() throws IOException {
    return write(FAILOVER);
  }

  private Path write(String yaml) throws IOException {
    return Files.writeString(folder.resolve("scenario-under-test.yaml"), yaml);
  }
}
