package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultRule.AtRandom;
import dev.faultline.output.fuzz.OverrideWarnings;
import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.discovery.DiscoveryConfig;
import dev.faultline.protocols.saga.SagaConfig;
import dev.faultline.protocols.timedlock.TimedLockConfig;
import dev.faultline.protocols.twophase.Isolation;
import dev.faultline.protocols.twophase.TwoPhaseConfig;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.values.Semantics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a campaign keeps of its scenario, and what it draws although the scenario omits it. */
@Tag("system")
class CampaignDrawsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Swarm SWARM = new Swarm(PROTOCOLS);
  private static final String PAUSES =
      """
      duration: 60s
      system: { protocol: redlock, nodes: 1, config: { lease: 5s } }
      workload: { clients: 4, rate: 2/s, work: 200ms }
      faults: [{ every: 15s, for: 8s, pause: { target: { random: 1, of: clients } } }]
      checks: [redlock, { availability: { atLeast: 99% } }]
      """;

  private static Scenario load(String text, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "test.yaml", List.of(overrides));
  }

  private static List<Scenario> drawn(String text) {
    Scenario base = load(text);
    return LongStream.rangeClosed(1, 60)
        .mapToObj(seed -> SWARM.untargeted().draw(base, seed))
        .toList();
  }

  private static <C> List<C> configs(String protocol, Class<C> type) {
    return drawn("system: { protocol: " + protocol + ", nodes: 5 }").stream()
        .map(each -> type.cast(each.system().config()))
        .toList();
  }

  @Test
  void theFirstSeedAndEveryFiftiethRunTheScenarioAsWritten() {
    // Other seeds round a time to two digits when they move a stated fault.
    Scenario base = load(PAUSES, "faults[0].from=1234ms");
    assertThat(
            LongStream.rangeClosed(-50, 105)
                .filter(seed -> SWARM.scenario(base, seed).faults().equals(base.faults())))
        .containsExactly(-49L, 1L, 51L, 101L);
    Scenario own = SWARM.scenario(base, 51);
    assertThat(own.seed()).isEqualTo(51);
    assertThat(own.workload()).isEqualTo(base.workload());
    assertThat(own.system()).isEqualTo(base.system());
    assertThat(own.thresholds()).isNotEmpty().isEqualTo(base.thresholds());
  }

  @ParameterizedTest
  @CsvSource({"'latency: 1s'", "'latency: 1s, availability: 99.9%'"})
  void aSeedKeepsTheLatencyOfTheSloOnlyBelowItsTimeoutAndSoLoads(String slo) {
    Scenario base =
        load(
            """
            duration: 5s
            system: { protocol: raft, nodes: 3 }
            workload: { clients: 2, rate: 20/s, timeout: 2s }
            faults: [{ at: 1s, for: 1s, crash: { target: n1 } }]
            slo: { %s }
            """
                .formatted(slo));
    List<Scenario> seeds =
        LongStream.rangeClosed(1, 30).mapToObj(SWARM.untargeted().scenarios(base)).toList();

    for (Scenario seed : seeds) {
      assertThat(load(new ScenarioWriter(PROTOCOLS).printWithSecrets(seed)).extensions())
          .isEqualTo(seed.extensions());
      assertThat(slo(seed).equals(slo(base)))
          .isEqualTo(seed.workload().orElseThrow().timeout().compareTo(Duration.ofSeconds(1)) > 0);
    }
    assertThat(seeds.stream().map(CampaignDrawsTest::slo).distinct()).hasSize(2);
  }

  private static Optional<ServiceLevelObjective> slo(Scenario scenario) {
    return scenario.extensions().get(ServiceLevelObjective.class);
  }

  @Test
  void theSeedsOfAnEarlierReleasesFailureWithAnSloAndNoWorkloadLoad() {
    Scenario base =
        load(
            """
            semantics: 7
            duration: 1s
            system: { protocol: raft, nodes: 2, flaw: R04 }
            faults: [{ at: 300ms, for: 1ms, crash: { target: n1 } }]
            slo: { availability: 99.9% }
            found: { check: raft/one-vote-per-term, version: 1.0.0, witness: [n1 voted] }
            """);
    List<Scenario> seeds =
        LongStream.rangeClosed(1, 10).mapToObj(SWARM.untargeted().scenarios(base)).toList();

    assertThat(seeds).anyMatch(seed -> seed.workload().isEmpty());
    for (Scenario seed : seeds) {
      assertThat(load(new ScenarioWriter(PROTOCOLS).printWithSecrets(seed)).extensions())
          .isEqualTo(seed.extensions());
    }
  }

  @Test
  void aStatedFaultOfANanosecondIsRepeatedABoundedNumberOfTimes() {
    Scenario base =
        load(
            """
            duration: 5ms
            system: { protocol: paxos }
            faults: [{ id: short, at: 1ms, for: 1ns, crash: { target: n1 } }]
            """);
    LongFunction<Scenario> scenarios = SWARM.untargeted().scenarios(base);

    List<Double> repetitions = new ArrayList<>();
    for (long seed = 1; seed <= 60; seed++) {
      Scenario drawn = scenarios.apply(seed);
      for (Fault fault : drawn.faults()) {
        if (fault.id().equals("short")
            && fault instanceof Fault.Repeated(FaultRule rule)
            && rule.schedule() instanceof AtRandom random) {
          repetitions.add(
              drawn.duration().toNanos()
                  / (random.rate().meanNanos() + random.stability().toNanos()));
        }
      }
    }

    assertThat(repetitions).isNotEmpty().allMatch(count -> count < 500);
  }

  @Test
  void thePlanMentionsOwnFaultsOnlyIfThereAreAny() {
    Scenario faultless = load(PAUSES).edited(draft -> draft.faults = List.of());

    assertThat(CampaignPlanDescriber.of(load(PAUSES), PROTOCOLS, 1, 1).get("as written"))
        .endsWith("own faults and workload");
    assertThat(CampaignPlanDescriber.of(faultless, PROTOCOLS, 1, 1).get("as written"))
        .endsWith("own workload, without faults");
  }

  @Test
  void thePlanSaysWhatIsKeptDrawnAndJudged() {
    Map<String, String> plan = CampaignPlanDescriber.of(load(PAUSES), PROTOCOLS, 1, 101);
    assertThat(plan.get("as written")).startsWith("3 seeds, every 50th from 1, run");
    assertThat(plan.get("drawn")).contains("workload (hold), faults");
    assertThat(plan.get("judged")).startsWith("the rules of redlock, availability (some seeds)");
    assertThat(CampaignPlanDescriber.of(load(PAUSES), PROTOCOLS, 2, 49).get("as written"))
        .startsWith("none of these seeds; seed 51");

    Scenario keeping = load(PAUSES + "fuzz: { keep: [workload, faults, checks] }");
    assertThat(CampaignPlanDescriber.of(keeping, PROTOCOLS, 1, 101))
        .doesNotContainKey("as written")
        .containsEntry("kept", "workload, faults")
        .containsEntry("judged", "the rules of redlock, availability");
  }

  @Test
  void noOperationIsSentThatTheMixLeavesOut() {
    assertThat(drawn("system: { protocol: raft }\nworkload: { mix: { get: 50%, put: 50% } }"))
        .flatMap(each -> each.workload().orElseThrow().mix().entrySet())
        .filteredOn(kind -> !kind.getValue().isNone())
        .extracting(Map.Entry::getKey)
        .containsOnly("get", "put");
  }

  @Test
  void kindsWithoutADefaultShareAreSent() {
    assertThat(kindsSent("two-phase-commit")).contains("skew");
    assertThat(kindsSent("coordination")).contains("setDataIf");
  }

  private static Stream<String> kindsSent(String protocol) {
    return drawn("system: { protocol: " + protocol + " }").stream()
        .flatMap(each -> each.workload().orElseThrow().mix().entrySet().stream())
        .filter(kind -> !kind.getValue().isNone())
        .map(Map.Entry::getKey);
  }

  @Test
  void isolationLevelsAreDrawnEvenlyUnlessTheScenarioChoosesOne() {
    List<Isolation> levels = levels("").toList();
    for (Isolation level : Isolation.values()) {
      assertThat(Collections.frequency(levels, level)).as("%s", level).isBetween(13, 27);
    }
    assertThat(
            configs(
                "two-phase-commit, config: { isolation: read-committed }", TwoPhaseConfig.class))
        .filteredOn(config -> config.isolation() == Isolation.READ_COMMITTED)
        .hasSizeGreaterThan(35);
  }

  @Test
  void onlyTransactionsGetHighContention() {
    assertThat(drawn("system: { protocol: two-phase-commit }"))
        .filteredOn(each -> each.workload().orElseThrow().clients() >= 8)
        .hasSizeBetween(20, 40)
        .allMatch(each -> each.network().latency() instanceof Distribution.Lognormal);
    assertThat(drawn("system: { protocol: raft }"))
        .allMatch(each -> each.workload().orElseThrow().clients() < 8);
  }

  @Test
  void drawnModesGuaranteeAListedModelUnlessTheyAreListed() {
    String listed = "checks: [snapshot-isolation]\n";
    assertThat(levels("")).containsOnly(Isolation.values());
    assertThat(levels(listed)).containsOnly(Isolation.SERIALIZABLE, Isolation.SNAPSHOT_ISOLATION);
    assertThat(levels(listed + "fuzz: { config: { isolation: read-committed } }"))
        .containsOnly(Isolation.READ_COMMITTED);
  }

  private static Stream<Isolation> levels(String keys) {
    return drawn("system: { protocol: two-phase-commit }\nworkload: {}\n" + keys).stream()
        .map(each -> ((TwoPhaseConfig) each.system().config()).isolation());
  }

  @Test
  void anOverrideThatIsDrawnAnewGetsAWarning() {
    assertThat(warning("workload.work=1s").orElseThrow()).contains("only the seeds that run");
    assertThat(warning("system.config.lease=3s").orElseThrow()).contains("fuzz.config.lease");
    assertThat(warning("fuzz.config.lease=3s")).isEmpty();
    assertThat(warning("system.flaw=L05")).isEmpty();
  }

  @Test
  void anOverrideThatRestatesAValueIsNotReportedAsDrawn() {
    assertThat(warning("semantics=" + Semantics.CURRENT.number()).orElseThrow())
        .contains("already has that value");
    Scenario same = load(PAUSES, "system.config.lease=3s");
    assertThat(
            OverrideWarnings.warning("system.config.lease=3s", "it", () -> same, same, SWARM)
                .orElseThrow())
        .contains("fuzz.config.lease");
  }

  private static Optional<String> warning(String override) {
    return OverrideWarnings.warning(
        override, "it", () -> load(PAUSES), load(PAUSES, override), SWARM);
  }

  @ParameterizedTest
  @CsvSource({"10/s, 500", "100/s, 1000", "1000/s, 2000"})
  void largeRunsRestartServersLessOftenThanOtherFaultsStrike(String rate, long gapMillis) {
    Scenario base = load("system: { protocol: raft }\nfuzz: { duration: 50s, rate: " + rate + " }");
    Map<Boolean, Optional<Duration>> shortest =
        LongStream.rangeClosed(1, 300)
            .mapToObj(seed -> SWARM.untargeted().draw(base, seed))
            .flatMap(each -> each.faults().stream())
            .flatMap(fault ->
                fault instanceof Fault.Repeated(FaultRule rule) ? Stream.of(rule) : Stream.empty())
            .filter(rule -> rule.schedule() instanceof FaultRule.Each)
            .collect(
                Collectors.partitioningBy(
                    rule -> rule.effect().keepsDown(),
                    Collectors.mapping(
                        rule -> ((FaultRule.Each) rule.schedule()).stability(),
                        Collectors.minBy(Comparator.<Duration>naturalOrder()))));

    assertThat(shortest.get(true)).contains(Duration.ofMillis(gapMillis));
    assertThat(shortest.get(false).orElseThrow()).isLessThan(Duration.ofMillis(200));
  }

  @Test
  void clientsAreCutOffFromAllServers() {
    assertThat(
            drawn(
                "system: { protocol: raft }\nfuzz: { nodes: 5, clients: 4, faults: [partition] }"))
        .flatMap(Scenario::faults)
        .map(Object::toString)
        .anyMatch(fault -> fault.matches(".*\\[\\[c\\d, c\\d], \\[n1, n2, n3, n4, n5]].*"));
  }

  @Test
  void stepsRefuseAndStick() {
    assertThat(configs("saga", SagaConfig.class))
        .flatMap(SagaConfig::steps)
        .anyMatch(step -> step.refuses().isPresent())
        .anyMatch(step -> step.undoFails().isPresent());
  }

  @Test
  void slowStepsBecomeNotCancellableOnlyWithACountermeasure() {
    String saga =
        "system: { protocol: saga, config: { steps: [{ do: pay, undo: refund, at: payment, duration: 50ms }] } }";
    assertThat(drawn(saga))
        .map(each -> ((SagaConfig) each.system().config()).steps().getFirst())
        .filteredOn(step -> step.cancellable().isPresent())
        .anyMatch(step -> step.statusQuery().isPresent())
        .anyMatch(step -> step.idempotencyKey().isPresent())
        .allMatch(step -> step.statusQuery().isPresent() || step.reconcileEvery().isPresent());
  }

  @Test
  void attemptsTimeOutAndServersFail() {
    assertThat(configs("balancer", BalancerConfig.class))
        .anyMatch(config -> config.clientCalls().attemptTimeout().isPresent())
        .anyMatch(config -> config.balancerCalls().attemptTimeout().isPresent())
        .anyMatch(config -> !config.errors().isEmpty())
        .anyMatch(config -> !config.weights().isEmpty())
        .anyMatch(config -> !config.queue().isUnlimited());
  }

  @Test
  void workMayTakeMostOfALease() {
    assertThat(drawn("system: { protocol: redlock }"))
        .anyMatch(each ->
            each.workload().orElseThrow().work().orElseThrow() instanceof Distribution.Constant work
                && work.longest()
                        .multipliedBy(2)
                        .compareTo(((TimedLockConfig) each.system().config()).lease())
                    > 0);
  }

  @Test
  void noTimeoutBecomesShorterThanARoundTrip() {
    assertThat(drawn("system: { protocol: discovery, config: { callTimeout: 20ms } }"))
        .map(each -> ((DiscoveryConfig) each.system().config()).callTimeout())
        .contains(Duration.ofMillis(10))
        .doesNotContain(Duration.ofMillis(2));
  }

  @Test
  void theRuleThatAScenarioExpectsIsNotForestalled() {
    Scenario base =
        load(PAUSES + "expect: { violation: redlock/mutual-exclusion }", "checks=[redlock]");
    assertThat(SWARM.scenario(base, 2).prepare(PROTOCOLS).invariants())
        .map(Invariant::name)
        .containsExactly("redlock/mutual-exclusion");
  }

  @Test
  void rulesOfOtherSettingsAreListed() {
    assertThat(Glossary.rules(PROTOCOLS.guarded("balancer")))
        .contains("balancer/health-respected", "balancer/ejections-capped");
    assertThat(Glossary.rules(PROTOCOLS.guarded("raft")))
        .contains("raft/snapshots-agree", "raft/members-from-log");
  }
}
