package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.fuzz.FaultBudgetExcess;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.shrink.ShrinkRestrictionsPlugin;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.campaign.tolerance.Assumption;
import dev.faultline.campaign.tolerance.Condition;
import dev.faultline.campaign.tolerance.FaultToleranceTester;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.program.config.DowntimeLimits;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.budget.FaultIntervalFinder;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings {@code maxDown} of roles and clients. */
@EnabledOnJre(JRE.JAVA_25)
@EnabledOnOs(OS.LINUX)
@Tag("system")
class ProgramDowntimeTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Swarm SWARM = new Swarm(PROTOCOLS);
  private static final String STAND_INS = "system.config.roles={db: {nodes: [n4, n5], maxDown: 0}}";

  private static Scenario load(String... overrides) {
    Stream<String> common =
        Stream.of("system.nodes=5", "system.config.classpath=['" + ProgramShell.CLASSES + "']");
    return new ScenarioLoader(PROTOCOLS)
        .parse(
            ProgramShell.SCENARIO,
            "store.yaml",
            Stream.concat(common, Stream.of(overrides)).toList());
  }

  private static List<Fault> drawn(Swarm swarm, String... overrides) {
    Scenario base = load(overrides);
    return LongStream.range(0, 60)
        .mapToObj(seed -> swarm.draw(base, seed))
        .flatMap(scenario -> scenario.faults().stream())
        .toList();
  }

  /** Returns the target of each fault that stops or damages, with a reporter as its node. */
  private static List<Target> stopped(List<Fault> faults) {
    return faults.stream()
        .filter(fault -> DowntimeLimits.stopsOrDamages(fault.effect()))
        .map(fault ->
            fault instanceof Fault.Repeated(FaultRule rule)
                    && rule.schedule() instanceof FaultRule.Each each
                    && rule.effect().isAimedAt(new Target.Reporter())
                    && each.trigger().node().isPresent()
                ? new Target.Named(List.of(each.trigger().node().get()))
                : fault.effect().aim().orElseThrow())
        .toList();
  }

  private static List<String> warnings(String... overrides) {
    return ScenarioDiagnostics.of(load(overrides), PROTOCOLS).stream()
        .map(Diagnostic::sentence)
        .toList();
  }

  @Test
  void noGeneratedFaultStopsAProtectedRoleOrAClient() {
    List<Fault> faults =
        drawn(
            SWARM.beyondBudget(),
            STAND_INS,
            "system.config.facts={leader: x, Done: y}",
            "system.upgrade={env: {A: b}}",
            "fuzz.faults=[crash, kill, stop, disk, upgrade, rollingRestart, pause]");
    List<NodeId> others = Stream.of("n1", "n2", "n3").map(NodeId::of).toList();
    assertThat(stopped(faults))
        .hasSizeGreaterThan(100)
        .filteredOn(target -> !(target instanceof Target.Leader))
        .allSatisfy(target ->
            assertThat(
                    target instanceof Target.RandomSets sets
                        ? sets.nodes()
                        : ((Target.Named) target).nodes())
                .isSubsetOf(others));
    assertThat(load(STAND_INS).prepare(PROTOCOLS).deployment().mayLead(NodeId.of("n4"))).isFalse();
  }

  @Test
  void pausesStillReachAProtectedRole() {
    assertThat(drawn(SWARM, STAND_INS, "system.config.maxDown=1", "fuzz.faults=[pause]"))
        .extracting(Fault::effect)
        .contains(new Effect.Pause(new Target.Group("db")));
  }

  @Test
  void aRoleKeepsItsOwnLimit() {
    assertThat(stopped(drawn(SWARM, "system.config.roles={db: {nodes: [n4, n5], maxDown: 1}}")))
        .contains(new Target.RandomOf(1, "db"))
        .doesNotContain(new Target.Group("db"), new Target.All(), new Target.RandomNodes(2));
  }

  /** Returns the seeds that have stated faults, except those that run as written. */
  private static List<Scenario> withStatedFaults(String... overrides) {
    Stream<String> common =
        Stream.of(
            "duration=30s",
            "faults=[{id: one, at: 12s, for: 4s, crash: {target: n1}},"
                + " {id: two, at: 20s, for: 4s, crash: {target: n2}}]");
    Scenario base = load(Stream.concat(common, Stream.of(overrides)).toArray(String[]::new));
    return LongStream.rangeClosed(2, 200)
        .mapToObj(SWARM.untargeted().scenarios(base))
        .filter(scenario -> !scenario.faults().equals(base.faults()))
        .filter(scenario -> !only(scenario, ProgramDowntimeTest::isStated).faults().isEmpty())
        .toList();
  }

  private static boolean isStated(Fault fault) {
    return List.of("one", "two").contains(fault.id());
  }

  private static Scenario only(Scenario scenario, Predicate<Fault> isWanted) {
    return scenario.edited(draft -> draft.faults = draft.faults.stream().filter(isWanted).toList());
  }

  private static List<DurationRange> outages(Scenario scenario, Predicate<Fault> isWanted) {
    return FaultIntervalFinder.find(
        only(scenario, isWanted),
        PROTOCOLS,
        effect -> effect.keepsDown() || effect instanceof Effect.Pause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"seed=1", "fuzz.keep=[faults]"})
  void noOtherOutageOverlapsAStatedOneUnderMaxDown(String override) {
    List<Scenario> seeds = withStatedFaults("system.config.maxDown=1", override);

    assertThat(seeds).anyMatch(scenario -> !outages(scenario, fault -> !isStated(fault)).isEmpty());
    for (Scenario scenario : seeds) {
      for (String id : List.of("one", "two")) {
        for (DurationRange stated : outages(scenario, fault -> fault.id().equals(id))) {
          assertThat(outages(scenario, fault -> !fault.id().equals(id)))
              .as("seed %d", scenario.seed())
              .noneMatch(other -> overlap(stated, other));
        }
      }
    }
  }

  @Test
  void generatedOutagesOverlapOnlyOnOneServerUnderMaxDown() {
    Scenario base = load("system.config.maxDown=1", "system.config.facts={leader: x}");
    for (long seed = 0; seed < 200; seed++) {
      Scenario scenario = SWARM.draw(base, seed);
      for (Fault one : scenario.faults()) {
        for (DurationRange own : outages(scenario, one::equals)) {
          assertThat(outages(scenario, other -> !other.equals(one) && !stopSameServer(one, other)))
              .as("%s in seed %d", one.id(), seed)
              .noneMatch(other -> overlap(own, other));
        }
      }
    }
  }

  private static boolean stopSameServer(Fault one, Fault other) {
    List<Target> targets = stopped(List.of(one, other));
    return targets.size() == 2
        && targets.getFirst() instanceof Target.Named
        && targets.getFirst().equals(targets.getLast());
  }

  private static boolean overlap(DurationRange one, DurationRange other) {
    return one.min().compareTo(other.max()) < 0 && other.min().compareTo(one.max()) < 0;
  }

  @Test
  void statedFaultsAreNotMovedIntoTheStart() {
    assertThat(withStatedFaults("system.config.startsWithin=12s"))
        .flatMap(scenario -> outages(scenario, ProgramDowntimeTest::isStated))
        .isNotEmpty()
        .allMatch(outage -> outage.min().toSeconds() >= 12);
  }

  @Test
  void clientsAreStoppedOnRequest() {
    assertThat(stopped(drawn(SWARM, "system.config.client.maxDown=1")))
        .contains(new Target.RandomOf(1, "clients"))
        .doesNotContain(new Target.Group("clients"));
  }

  @Test
  void aStatedFaultOnAProtectedRoleGivesAWarning() {
    assertThat(warnings(STAND_INS, "faults=[{at: 1s, for: 1s, kill: {target: db}}]"))
        .singleElement()
        .asString()
        .contains("roles.db.maxDown", "n4, n5");
    assertThat(warnings(STAND_INS, "faults=[{at: 1s, for: 1s, pause: {target: db}}]")).isEmpty();
  }

  @Test
  void theWarningAboutHalfOfTheServersCountsOnlyThoseThatMayStop() {
    String crash = "faults=[{at: 1s, for: 1s, crash: {target: [n1, n2]}}]";
    assertThat(warnings(crash)).isEmpty();
    assertThat(warnings(STAND_INS, crash)).singleElement().asString().contains("tolerates 1");
    assertThat(
            warnings(
                "system.config.roles={db: {nodes: [n2, n3, n4, n5], maxDown: 0}}",
                "faults=[{at: 1s, for: 1s, crash: {target: n1}}]"))
        .isEmpty();
  }

  @Test
  void anUpgradeThatChangesALimitOrAStepGivesAWarning() {
    String step = "{main: " + ProgramShell.PACKAGE + "Store}";
    String drawn = "faults=[{ at: 1ms, upgrade: { target: n1 } }]";
    assertThat(warnings(drawn, "system.upgrade={init: " + step + ", maxDown: 1}"))
        .satisfiesExactly(
            init -> assertThat(init).contains("upgrade.init", "only to an empty disk"),
            limit -> assertThat(limit).contains("upgrade.maxDown", "first version"));
    assertThat(
            warnings(
                STAND_INS, drawn, "system.upgrade={roles: {db: {nodes: [n4, n5], maxDown: 1}}}"))
        .singleElement()
        .asString()
        .contains("upgrade.roles.db.maxDown");
    assertThat(
            warnings(
                STAND_INS, drawn, "system.config.init=" + step, "system.upgrade={env: {A: b}}"))
        .isEmpty();
  }

  private static List<Assumption> assumptions(int servers, String... overrides) {
    Stream<String> common =
        Stream.of(
            "system.config.classpath=['" + ProgramShell.CLASSES + "']",
            "system.config.main=" + ProgramShell.PACKAGE + "Store",
            "system.config.client.main=" + ProgramShell.PACKAGE + "Store$Adapter",
            "workload.service=kv");
    List<String> settings = Stream.concat(common, Stream.of(overrides)).toList();
    return new FaultToleranceTester("program", servers, settings, PROTOCOLS, 1).assumptions();
  }

  @Test
  void toleranceTestsRefuseAProtectedRole() {
    assertThatThrownBy(() -> assumptions(5, STAND_INS))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("roles.db.maxDown");
  }

  @Test
  void toleranceTestsDoNotExpectServiceWithoutAMajorityUnlessThatIsStated() {
    Assumption crash = assumptions(2).getFirst();
    assertThat(crash.inside()).isEmpty();
    assertThat(crash.beyond()).map(Condition::words).contains("1 of 2");
    assertThat(assumptions(2, "system.config.maxDown=1").getFirst().inside()).isPresent();
    assertThat(assumptions(3).getFirst().inside()).isPresent();
  }

  @Test
  void shrinkingDoesNotTurnAPauseOfAProtectedRoleIntoACrash() {
    Scenario paused = load(STAND_INS, "faults=[{at: 1s, for: 1s, pause: {target: n4}}]");
    Predicate<Scenario> permitted =
        ShrinkRestrictionsPlugin.of(paused, PROTOCOLS).orElseThrow().permitted(paused, PROTOCOLS);
    assertThat(permitted)
        .rejects(load(STAND_INS, "faults=[{at: 1s, for: 1s, crash: {target: n4}}]"))
        .accepts(load(STAND_INS, "faults=[{at: 1s, for: 1s, crash: {target: n1}}]"));
  }

  private static Scenario withTwoServers(String faults) {
    return load(
        "system.nodes=2",
        "system.config.maxDown=1",
        "system.config.startsWithin=1s",
        "faults=[" + faults + "]");
  }

  private static RunResult run(Scenario scenario) {
    return new SeedRunner(PROTOCOLS).run(scenario).result();
  }

  @Test
  void shrinkingKeepsToMaxDownAndStartsWithinIfTheOriginalRunDid() {
    String first = "{at: 1s, for: 500ms, crash: {target: n1}}, ";
    Scenario failing = withTwoServers(first + "{at: 1500ms, for: 1s, crash: {target: n2}}");
    RunResult apart = run(failing);
    RunResult overlapping =
        run(withTwoServers(first + "{at: 1200ms, for: 1s, pause: {target: n2}}"));
    RunResult cutOff =
        run(
            withTwoServers(
                "{at: 1s, for: 1s, crash: {target: n2}},"
                    + " {at: 1200ms, for: 1s, partition: [[n2, c1, c2], [n1]]}"));
    RunResult early =
        run(withTwoServers("{on: {call: write}, for: 1s, crash: {target: reporter}}"));
    ShrinkRestrictionsPlugin rules = ShrinkRestrictionsPlugin.of(failing, PROTOCOLS).orElseThrow();

    assertThat(rules.permittedRuns(failing, apart))
        .accepts(apart)
        .rejects(overlapping, cutOff, early);
    assertThat(rules.permittedRuns(failing, overlapping)).accepts(overlapping).rejects(early);
    assertThat(rules.permittedRuns(failing, cutOff)).accepts(cutOff).rejects(overlapping);
    assertThat(rules.permittedRuns(failing, early)).accepts(early, apart).rejects(overlapping);
  }

  private static List<String> excess(Scenario scenario) {
    return FaultBudgetExcess.of(scenario, run(scenario), PROTOCOLS)
        .map(FaultBudgetExcess::reasons)
        .orElse(List.of());
  }

  @Test
  void aRunThatExceedsAStatedMaxDownIsBeyondTheBudget() {
    String both = "{at: 1s, for: 1s, crash: {target: [n1, n2]}}";
    String inTurn =
        "{on: {call: write}, for: 100ms, crash: {target: n1}}, {at: 2s, for: 100ms, crash: {target: n2}}";

    assertThat(excess(withTwoServers(both)))
        .containsExactly("the faults stopped or paused 2 of 2 servers at once; maxDown is 1");
    assertThat(excess(withTwoServers(inTurn))).isEmpty();
    assertThat(excess(load("system.nodes=2", "faults=[" + both + "]"))).isEmpty();
    assertThat(excess(load(STAND_INS, "faults=[{at: 1s, for: 1s, kill: {target: n4}}]")))
        .containsExactly("the faults stopped n4; its role's maxDown is 0");
  }
}
