package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.StartCondition;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioValidator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The faults that a scenario states join the generated ones. */
@Tag("system")
class ReschedulableFaultsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final int SEEDS = 120;

  private static final String LONG_PAUSE =
      """
      duration: 90s
      system: { protocol: redlock, nodes: 3, config: { lease: 4s } }
      workload: { clients: 3, rate: 3/s, work: 300ms, timeout: 20s }
      faults: [{ id: own-pause, at: 30s, for: 7s, pause: { target: c3 } }]
      """;

  private static final String RAFT =
      """
      duration: 40s
      system: { protocol: raft, nodes: 7, spares: 1 }
      workload: { clients: 9, rate: 400/s }
      """;

  private static final String CUT_AND_CRASH =
      RAFT
          + """
          faults:
            - { id: own-cut, at: 10s, for: 6s, partition: [[n7, c9], [n1, n2, n3]] }
            - { id: own-crash, at: 12s, for: 1s, crash: { target: n6 } }
          """;

  private static Scenario load(String text, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "test.yaml", List.of(overrides));
  }

  /** Returns the generated scenarios that have a stated fault. */
  private static List<Scenario> withStatedFaults(Scenario base) {
    Swarm swarm = new Swarm(PROTOCOLS);
    return LongStream.rangeClosed(1, SEEDS)
        .filter(seed -> !BaseScenarioSeedSelector.includes(base, seed))
        .mapToObj(seed -> swarm.scenario(base, seed))
        .filter(scenario -> !stated(scenario).isEmpty())
        .toList();
  }

  private static List<Fault> stated(Scenario scenario) {
    return scenario.faults().stream().filter(fault -> fault.id().startsWith("own-")).toList();
  }

  private static Optional<Duration> start(Scenario scenario, String id) {
    return scenario.faults().stream()
        .flatMap(fault ->
            fault instanceof Fault.Once(FaultAction action)
                    && action.id().equals(id)
                    && action.start() instanceof StartCondition.At at
                ? Stream.of(at.time())
                : Stream.empty())
        .findFirst();
  }

  private static Duration duration(Fault fault) {
    return switch (fault) {
      case Fault.Once(FaultAction action) -> action.duration().orElseThrow();
      case Fault.Repeated(FaultRule rule) -> rule.duration().orElseThrow().min();
    };
  }

  @Test
  void aRollingRestartThatWaitsForReplicasKeepsItsTime() {
    Scenario base =
        load(
            """
            duration: 60s
            system: { protocol: kafka }
            workload: { clients: 1, rate: 5/s }
            faults: [{ id: own-roll, at: 10s, rollingRestart: { target: brokers, down: 9s, waitFor: isr } }]
            """);

    assertThat(withStatedFaults(base))
        .isNotEmpty()
        .allSatisfy(drawn ->
            assertThat(drawn.duration().minus(start(drawn, "own-roll").orElseThrow()))
                .isGreaterThanOrEqualTo(Duration.ofSeconds(50)));
  }

  @Test
  void halfOfTheSeedsGetAFaultBeyondTheBudgetWithItsKindTargetAndSize() {
    Scenario base = load(LONG_PAUSE);
    List<Scenario> seeds = withStatedFaults(base);

    assertThat(seeds).hasSizeBetween(SEEDS * 4 / 10, SEEDS * 6 / 10);
    assertThat(seeds)
        .allSatisfy(seed -> {
          Fault pause = stated(seed).getFirst();
          assertThat(pause.effect()).isEqualTo(base.faults().getFirst().effect());
          assertThat(duration(pause)).isEqualTo(Duration.ofSeconds(7));
          assertThat(start(seed, "own-pause").orElse(Duration.ZERO).plusSeconds(7))
              .isLessThanOrEqualTo(seed.duration());
          assertThat(seed.system()).isEqualTo(base.system());
        });
  }

  @Test
  void theTimesTheEnvironmentAndTheOtherFaultsVary() {
    Scenario base = load(LONG_PAUSE);
    List<Scenario> seeds = withStatedFaults(base);

    assertThat(seeds.stream().flatMap(seed -> start(seed, "own-pause").stream()).distinct())
        .hasSizeGreaterThan(10);
    assertThat(seeds)
        .anyMatch(seed -> stated(seed).getFirst() instanceof Fault.Repeated)
        .anyMatch(seed -> seed.faults().size() > 1)
        .anyMatch(seed -> !seed.network().equals(base.network()))
        .anyMatch(seed ->
            seed.network().equals(base.network()) && seed.workload().equals(base.workload()));
  }

  @Test
  void faultsWithinTheBudgetGiveValidScenariosWithinIt() {
    List<Scenario> seeds = withStatedFaults(load(CUT_AND_CRASH));

    assertThat(seeds)
        .hasSizeBetween(SEEDS * 15 / 100, SEEDS * 35 / 100)
        .allMatch(new ScenarioValidator(PROTOCOLS)::accepts)
        .allMatch(seed -> FaultBudgetCheck.permits(seed, PROTOCOLS));
  }

  @Test
  void someSeedsKeepTheSequenceOfTheFaults() {
    assertThat(withStatedFaults(load(CUT_AND_CRASH)))
        .anyMatch(seed ->
            start(seed, "own-cut").isPresent()
                && start(seed, "own-cut")
                    .map(at -> at.plusSeconds(2))
                    .equals(start(seed, "own-crash")))
        .anyMatch(seed -> stated(seed).size() == 1);
  }

  @Test
  void aRuleThatIsMovedKeepsTheTimeBetweenFromAndUntil() {
    String rule = "{ id: own-1, every: 2s, from: 20s, until: 25s, crash: { target: n1 }, for: 1s }";

    assertThat(withStatedFaults(load(RAFT + "faults: [" + rule + "]")))
        .map(seed -> ((Fault.Repeated) stated(seed).getFirst()).rule().schedule())
        .filteredOn(FaultRule.Every.class::isInstance)
        .map(FaultRule.Every.class::cast)
        .anyMatch(every -> !every.from().equals(Duration.ofSeconds(20)))
        .allSatisfy(every -> assertThat(every.until()).hasValue(every.from().plusSeconds(5)));
  }

  @Test
  void aLongerRunHasALowerRate() {
    assertThat(withStatedFaults(load(CUT_AND_CRASH)))
        .filteredOn(seed -> seed.workload().orElseThrow().rate().orElseThrow().perSecond() >= 400)
        .hasSizeLessThan(SEEDS / 20);
  }

  @Test
  void aStatedDelayWithinATimingAssumptionGetsNoNetworkThatExceedsIt() {
    Scenario base =
        load(
            """
            system: { protocol: three-phase-commit, nodes: 3 }
            network: { latency: 100us }
            workload: { clients: 2, rate: 20/s }
            faults: [{ id: own-delay, at: 2s, for: 1s, delay: { from: n1, by: 5ms } }]
            """);

    assertThat(FaultBudgetCheck.excess(base, PROTOCOLS)).isEmpty();
    assertThat(withStatedFaults(base))
        .hasSizeGreaterThan(SEEDS / 10)
        .allSatisfy(seed -> assertThat(FaultBudgetCheck.excess(seed, PROTOCOLS)).isEmpty());
  }

  @Test
  void lostDisksKeepTheirRepairsAndGetNoOtherFaults() {
    Scenario base =
        load(
            RAFT
                + """
                faults:
                  - { id: own-1, at: 4s, for: 1s, wipe: { target: n1 } }
                  - { id: own-2, at: 8s, for: 4s, replace: { target: n1, by: n8 } }
                  - { id: own-3, at: 16s, for: 1s, wipe: { target: [n2, n3, n4] } }
                """);

    assertThat(withStatedFaults(base))
        .isNotEmpty()
        .allSatisfy(seed -> {
          assertThat(seed.faults()).map(Fault::id).containsExactly("own-1", "own-2", "own-3");
          assertThat(start(seed, "own-1").map(at -> at.plusSeconds(12)))
              .isEqualTo(start(seed, "own-3"));
        });
  }

  @Test
  void aStatedWipeIsNeitherRepeatedNorJoinedByAnother() {
    Scenario base = load(RAFT + "faults: [{ id: own-1, at: 4s, for: 1s, wipe: { target: n1 } }]");

    assertThat(withStatedFaults(base))
        .isNotEmpty()
        .allSatisfy(seed ->
            assertThat(seed.faults())
                .filteredOn(fault -> fault.effect() instanceof Effect.Crash crash && crash.wipe())
                .singleElement()
                .isInstanceOf(Fault.Once.class));
  }

  @Test
  void theValuesOfTheFuzzSectionHoldInTheseSeedsToo() {
    Scenario base = load(LONG_PAUSE, "fuzz={ nodes: 5, duration: 20s, clients: 6, rate: 9/s }");

    assertThat(withStatedFaults(base))
        .isNotEmpty()
        .allSatisfy(seed -> {
          assertThat(seed.system().firstTier()).hasSize(5);
          assertThat(seed.duration()).isEqualTo(Duration.ofSeconds(20));
          assertThat(seed.workload().orElseThrow().clients()).isEqualTo(6);
          assertThat(seed.workload().orElseThrow().rate().orElseThrow().perSecond()).isEqualTo(9);
        });
  }

  @Test
  void aKindThatFuzzDoesNotListIsLeftOut() {
    assertThat(withStatedFaults(load(CUT_AND_CRASH, "fuzz.faults=[crash]")))
        .isNotEmpty()
        .allSatisfy(seed -> assertThat(stated(seed)).map(Fault::id).containsExactly("own-crash"));
  }

  @Test
  void aFaultThatFitsNoSeedIsNamedInANote() {
    Scenario base = load(CUT_AND_CRASH, "fuzz.nodes=6", "fuzz.clients=2");

    assertThat(new Swarm(PROTOCOLS).neverDrawn(base))
        .singleElement()
        .asString()
        .startsWith("only the seeds that run the scenario as written get these faults: own-cut. ");
    assertThat(new Swarm(PROTOCOLS).neverDrawn(load(CUT_AND_CRASH))).isEmpty();
  }

  @Test
  void thePlanSaysHowManySeedsGetThem() {
    assertThat(CampaignPlanDescriber.of(load(LONG_PAUSE), PROTOCOLS, 1, 10))
        .containsEntry(
            "stated faults",
            "one seed in 2 has the scenario's faults at other times, in its own system");
    assertThat(CampaignPlanDescriber.of(load(LONG_PAUSE, "fuzz.keep=[faults]"), PROTOCOLS, 1, 10))
        .doesNotContainKey("stated faults");
  }
}
