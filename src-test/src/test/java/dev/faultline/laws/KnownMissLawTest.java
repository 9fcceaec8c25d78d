package dev.faultline.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.metrics.ClientStatistics;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.Gate;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a run shows to be missed is not a pass, with or without a warning. */
@Tag("system")
class KnownMissLawTest {
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", "."), "scenarios/library");
  private static final String SLO = "slo.availability=99.9%";

  private static final List<Validation> GATES =
      Stream.of(
              "availability: { atLeast: 99.9% }",
              "availability: { atLeast: 60% }",
              "availability: { atLeast: 50%, window: 5s }",
              "availability: { atLeast: 20%, during: faults }",
              "latency: { p90: '< 5s' }",
              "latency: { p50: '< 5s', during: faults }",
              "outcomes: { timedOut: '<= 40%' }",
              "timeToRecover: '< 600ms'",
              "timeToRecover: '< 8s'",
              "timeToDetect: '< 5s'",
              "requestsLost: '<= 1000'",
              "errorBudget: '<= 10%'")
          .map(KnownMissLawTest::gate)
          .toList();

  private static Validation gate(String entry) {
    return CoreScenario.draw(0).load(SLO, "checks=[{ " + entry + " }]").thresholds().getFirst();
  }

  private static Ending run(CoreScenario scenario, String... overrides) {
    return Scenarios.run(
            Scenarios.parse(
                scenario.yaml() + "history: full\nslo: { availability: 99.9% }\n", overrides))
        .ending();
  }

  static Stream<CoreScenario> scenarios() {
    // In the further one, nobody notices that a majority stops.
    return Stream.concat(CoreScenario.sample(15), Stream.of(CoreScenario.draw(45)));
  }

  /** The calm scenario of each protocol, except that of programs, which needs a worker JVM. */
  static List<Path> protocols() throws IOException {
    try (Stream<Path> folders = Files.list(LIBRARY)) {
      return folders
          .filter(folder -> !folder.endsWith("program"))
          .map(folder -> folder.resolve("calm.yaml"))
          .filter(Files::exists)
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void splittingAFaultIntoEntriesThatStartTogetherChangesNoVerdict(CoreScenario scenario) {
    List<String> named = scenario.setup().targets();
    List<String> targets = named.contains("leader") ? List.of("n1", "n2") : named.subList(0, 2);
    String fault =
        "{ at: 5s, for: 3s, "
            + (scenario.seed() % 2 == 0 ? "pause" : "stop")
            + ": { target: %s } }";
    CoreScenario oneEntry = scenario.withFaults(List.of(fault.formatted(targets)));
    Ending whole = run(oneEntry);
    Ending split = run(scenario.withFaults(targets.stream().map(fault::formatted).toList()));
    long lost = FaultImpact.of(whole).getFirst().lost();
    double budget = ErrorBudget.of(whole).orElseThrow().operations();

    Stream<Validation> nearTheCount =
        LongStream.of(lost, lost + 1)
            .boxed()
            .flatMap(limit ->
                Stream.of(
                    "requestsLost: '< " + limit + "'",
                    String.format(
                        Locale.ROOT,
                        "errorBudget: '< %.9f%%'",
                        100 * Math.max(0, (double) limit - 0.5) / budget)))
            .map(KnownMissLawTest::gate);

    assertThat(Stream.concat(nearTheCount, GATES.stream()))
        .allSatisfy(gate ->
            assertThat(gate.judge(split).verdict())
                .as(
                    "%s%s: %s, but %s",
                    oneEntry.yaml(), gate, gate.judge(whole).why(), gate.judge(split).why())
                .isEqualTo(gate.judge(whole).verdict()));
  }

  /** Every server is down for 5 s of 14 s. */
  @ParameterizedTest
  @MethodSource("scenarios")
  void aClosedLoopPassesNoLimitThatItsOutageExceeds(CoreScenario scenario) {
    String think = List.of("5ms", "50ms", "1s").get((int) (scenario.seed() % 3));
    String closed =
        scenario.setup().workload().replaceFirst("rate: .*?, open: unlimited", "think: " + think);
    Ending ending =
        run(
            scenario.withFaults(List.of("{ at: 4s, for: 5s, crash: { target: servers } }")),
            "workload=" + closed);

    assertThat(
            Stream.of(
                "availability: { atLeast: 75% }",
                "availability: { atLeast: 50%, window: 5s }",
                "availability: { atLeast: 60%, during: faults }",
                "outcomes: { succeeded: '>= 75%' }",
                "requestsLost: '<= 10'"))
        .allSatisfy(entry ->
            assertThat(gate(entry).judge(ending).verdict())
                .as("%s%s %s", scenario.yaml(), closed, entry)
                .isNotEqualTo(Verdict.PASS));
    assertOnlyTheTwoWarnings(ending);
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void aPassHasNoOtherWarningThanTooFewOperationsOrAnActiveFault(CoreScenario scenario) {
    assertOnlyTheTwoWarnings(run(scenario));
  }

  /** Whether the loop is open or closed, every server is down for half of the run. */
  @ParameterizedTest
  @MethodSource("protocols")
  void noProtocolPassesWhileItsOutageExceedsTheLimits(Path calm) throws IOException {
    Ending ending =
        Scenarios.run(
                Scenarios.parse(
                    Files.readString(calm),
                    "duration=12s",
                    "measure.from=0s",
                    "history=full",
                    "faults=[{ at: 3s, for: 6s, pause: { target: servers } }]"))
            .ending();
    ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
    boolean isOut =
        levels.outageSpans().stream().anyMatch(span -> span.to() - span.from() > 5_000_000_000L);

    if (calm.getParent().endsWith("raft") || calm.getParent().endsWith("balancer")) {
      assertThat(isOut).as("these cannot serve without their first tier").isTrue();
    }
    // Clients that wait the outage out lose nothing, but are slow.
    assertThat(Stream.of("availability: { atLeast: 90% }", "latency: { p90: '< 1s' }"))
        .anyMatch(entry -> !isOut || gate(entry).judge(ending).verdict() != Verdict.PASS);
    assertOnlyTheTwoWarnings(ending);
  }

  @ParameterizedTest
  @CsvSource({
    "raft, 15s..16s, rate: 50/s, VIOLATION",
    "raft, 15s..16s, think: 5ms, UNDECIDED",
    "multi-paxos, 8s..9s, rate: 50/s, VIOLATION",
    "raft, 1s..2s, rate: 50/s, PASS"
  })
  void aStartUpThatTakesMuchOfTheRunIsAnOutage(
      String protocol, String electionTimeout, String load, Verdict verdict) {
    String scenario =
        """
        duration: 20s
        system: { protocol: %s, nodes: 3, config: { electionTimeout: %s } }
        workload: { service: kv, clients: 2, %s, open: unlimited, timeout: 2s }
        """
            .formatted(protocol, electionTimeout, load);
    Ending ending = Scenarios.run(Scenarios.parse(scenario)).ending();

    assertThat(gate("availability: { atLeast: 95% }").judge(ending).verdict()).isEqualTo(verdict);
  }

  private static void assertOnlyTheTwoWarnings(Ending ending) {
    assertThat(
            GATES.stream()
                .filter(gate -> gate.judge(ending).verdict() == Verdict.PASS)
                .flatMap(gate -> ((Gate) gate).warning(ending).stream()))
        .allSatisfy(warning ->
            assertThat(warning)
                .containsAnyOf(
                    "this limit needs", "too few operations", "still active when the run ended"));
  }
}
