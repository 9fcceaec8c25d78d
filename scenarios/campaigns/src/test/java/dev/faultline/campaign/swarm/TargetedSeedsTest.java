package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.SystemProfile.Frequency;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What campaigns learn from profiling runs, and the seeds that they aim with it. */
@Tag("system")
class TargetedSeedsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String RAFT =
      "system: { protocol: raft, nodes: 3 }\nworkload: { service: kv, clients: 3, rate: 50/s }\n";

  private static Scenario parse(String text, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "base", List.of(overrides));
  }

  private static List<Scenario> draw(Scenario base, int seeds) {
    Swarm swarm = new Swarm(PROTOCOLS);
    return LongStream.rangeClosed(1, seeds).mapToObj(seed -> swarm.draw(base, seed)).toList();
  }

  private static SystemProfile profile(Scenario scenario) {
    return new SystemProfiler(scenario, FaultKind.ofEffects(), PROTOCOLS)
        .profile(SimulationStartListener.NONE);
  }

  @Test
  void aProfileHasTheElectionTimeoutTheRolesAndTheRareEvents() {
    SystemProfile profile = profile(parse(RAFT, "system.config.electionTimeout=600ms..700ms"));

    assertThat(profile.timeScale()).isBetween(5e8, 8e8);
    assertThat(profile.timeouts()).anyMatch(nanos -> Math.abs(nanos - 5e7) < 1e6);
    assertThat(profile.roles()).extracting(List::size).containsExactlyInAnyOrder(1, 2);
    assertThat(profile.hasLeader()).isTrue();
    assertThat(
            profile.triggers().stream().filter(Frequency::isRare).map(each -> each.event().name()))
        .contains("BecameLeader", "sent RequestVote", "received Vote")
        .doesNotContain("sent AppendEntries");
  }

  @Test
  void aSeedDependsNeitherOnOtherSeedsNorOnTheFlaw() {
    List<Scenario> inOrder = draw(parse(RAFT), 24);

    for (int seed = 24; seed > 0; seed -= 3) {
      Scenario alone = new Swarm(PROTOCOLS).draw(parse(RAFT, "system.flaw=R09"), seed);

      assertThat(alone.system().flaw()).contains("R09");
      assertThat(alone.edited(draft -> draft.system = alone.system().withFlaw(Optional.empty())))
          .isEqualTo(inOrder.get(seed - 1));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "kafka"})
  void seedsAreTheSameAsWithTheLoadersFullValidation(String protocol) {
    assertSameAsFullyValidated(protocol, 30);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("simulatedProtocols")
  void seedsOfEveryProtocolAreTheSameAsWithTheLoadersFullValidation(String protocol) {
    assertSameAsFullyValidated(protocol, 200);
  }

  static Stream<String> simulatedProtocols() {
    return PROTOCOLS.names().stream().filter(name -> !name.equals("program"));
  }

  /** An empty {@code fuzz} section changes no range, but has each draw encoded and decoded. */
  private static void assertSameAsFullyValidated(String protocol, int seeds) {
    Scenario base = parse("system: { protocol: " + protocol + " }");
    Scenario stating = base.edited(draft -> draft.fuzz = Optional.of(FuzzSection.USUAL));
    LongFunction<Scenario> draws = new Swarm(PROTOCOLS).firstDraws(base);
    LongFunction<Scenario> validated = new Swarm(PROTOCOLS).firstDraws(stating);

    for (long seed = 1; seed <= seeds; seed++) {
      assertThat(draws.apply(seed)).isEqualTo(validated.apply(seed));
    }
  }

  @Test
  void mostSeedsAreTargetedAndAlmostAllServeClients() {
    List<Scenario> drawn = draw(parse(RAFT), 150);
    SeedRunner runner = new SeedRunner(PROTOCOLS);

    assertThat(drawn)
        .filteredOn(
            each -> each.faults().stream().anyMatch(fault -> fault.id().contains("-targeted-")))
        .hasSizeBetween(95, 130);
    assertThat(drawn)
        .filteredOn(each -> runner.run(each).outcome() != SeedOutcome.PASSED)
        .hasSizeLessThan(3);
  }

  @Test
  void aRunOutlastsAStatedTimeoutAndStatedValuesStayEquallyLikely() {
    List<Scenario> drawn =
        draw(
            parse(
                RAFT,
                "fuzz={ timeout: 1s, nodes: { oneOf: [1, 3] }, config: { electionTimeout: 150ms..300ms } }"),
            300);

    assertThat(drawn).allMatch(each -> each.duration().toSeconds() >= 3);
    assertThat(drawn)
        .filteredOn(each -> each.system().nodes().size() == 1)
        .hasSizeBetween(100, 200);
  }

  @Test
  void noFaultWaitsForALeaderThatTheSystemNeverReports() {
    List<Scenario> drawn = draw(parse("system: { protocol: quorum-store, nodes: 3 }\n"), 100);

    assertThat(drawn)
        .flatExtracting(Scenario::faults)
        .extracting(Fault::effect)
        .isNotEmpty()
        .noneMatch(effect -> effect.isAimedAt(new Target.Leader()));
  }

  @Test
  void someSeedsChangeTheMembersThroughoutAndThenLoseNoDisk() {
    List<Scenario> churning =
        draw(parse(RAFT), 100).stream().filter(each -> hasFault(each, "remove-targeted-")).toList();

    assertThat(churning)
        .hasSizeBetween(5, 45)
        .allMatch(each -> hasFault(each, "add-targeted-"))
        .flatExtracting(Scenario::faults)
        .extracting(fault -> fault.effect().kind())
        .doesNotContain(FaultKind.WIPE, FaultKind.REPLACE);
  }

  /** Keeping the faults rules out the seeds that rotate quorums, which name their servers. */
  @Test
  void manyTargetedFaultsHitWhicheverServerLeads() {
    List<Fault> pauses =
        draw(parse(RAFT, "fuzz.keep=[faults]"), 50).stream()
            .flatMap(each -> each.faults().stream())
            .filter(fault -> fault.id().startsWith("pause-targeted-"))
            .toList();

    assertThat(pauses)
        .filteredOn(fault -> fault.effect().isAimedAt(new Target.Leader()))
        .hasSizeBetween(pauses.size() / 6, pauses.size() / 2);
  }

  @Test
  void someSeedsIsolateEachLeaderInTurn() {
    Effect isolation = new Effect.Partition(new Cut.Isolate(new Target.Leader()));

    assertThat(draw(parse(RAFT), 50))
        .flatExtracting(Scenario::faults)
        .filteredOn(fault -> fault.id().contains("-targeted-") && fault.effect().equals(isolation))
        .anyMatch(fault ->
            fault instanceof Fault.Repeated(FaultRule rule)
                && rule.schedule() instanceof FaultRule.AtRandom);
  }

  @Test
  void longWorkIsOftenAllOfTheLoadWhileClientsAreCutOff() {
    List<Scenario> electing =
        draw(parse("system: { protocol: coordination, nodes: 3 }\n"), 60).stream()
            .filter(each -> each.workload().orElseThrow().mix().keySet().equals(Set.of("elect")))
            .toList();

    assertThat(electing).hasSizeBetween(5, 25);
    assertThat(electing)
        .flatExtracting(Scenario::faults)
        .filteredOn(TargetedSeedsTest::cutsOffOnlyClients)
        .hasSizeGreaterThan(electing.size());
  }

  private static boolean cutsOffOnlyClients(Fault fault) {
    return fault.effect() instanceof Effect.Partition(Cut.Groups(List<List<NodeId>> sides))
        && sides.getFirst().stream().allMatch(node -> node.name().startsWith("c"));
  }

  private static boolean hasFault(Scenario scenario, String idPrefix) {
    return scenario.faults().stream().anyMatch(fault -> fault.id().startsWith(idPrefix));
  }
}
