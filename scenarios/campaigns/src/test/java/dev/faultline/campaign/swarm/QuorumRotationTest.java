package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeds that make clients use one minimal quorum after another. */
@Tag("system")
class QuorumRotationTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static Scenario raft(int servers, String... overrides) {
    return new ScenarioLoader(PROTOCOLS)
        .parse(
            "system: { protocol: raft, nodes: %d }\nworkload: { service: kv }\nfuzz: { keep: [system, checks] }\nchecks: [linearizable]"
                .formatted(servers),
            "base",
            List.of(overrides));
  }

  private static Stream<Scenario> rotations(Scenario base, int seeds) {
    PinnedScenarioSections pinned = PinnedScenarioSections.of(base, PROTOCOLS);
    Swarm swarm = new Swarm(PROTOCOLS);
    TargetedSeeds targeted =
        new TargetedSeeds(
            PROTOCOLS,
            false,
            new ProbeRunner(Optional.empty()),
            (kept, seed) -> Optional.of(swarm.untargeted().draw(kept.base(), seed)));
    SystemProfile profile =
        LongStream.rangeClosed(1, 10)
            .mapToObj(seed -> targeted.profile(pinned, seed))
            .flatMap(Optional::stream)
            .findFirst()
            .orElseThrow();
    return LongStream.rangeClosed(1, seeds)
        .mapToObj(seed -> targeted.generate(pinned, new Targeting(profile, true), seed));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5})
  void consecutiveRoundsExcludeDisjointLargestMinorities(int servers) {
    assertThat(rotations(raft(servers, "fuzz.faults=[pause]"), 20))
        .allSatisfy(scenario -> {
          List<FaultAction> rounds = rounds(scenario);

          assertThat(rounds).hasSizeGreaterThan(3);
          assertThat(rounds).allMatch(round -> excluded(round).size() == (servers - 1) / 2);
          for (int i = 1; i < rounds.size(); i++) {
            Duration pause = start(rounds.get(i)).minus(end(rounds.get(i - 1)));
            assertThat(pause).isGreaterThan(Duration.ofMillis(-1));
            if (pause.toMillis() == 0) {
              assertThat(excluded(rounds.get(i)))
                  .doesNotContainAnyElementsOf(excluded(rounds.get(i - 1)));
            }
          }
        });
  }

  /** The other faults of such a seed end with their round. */
  private static List<FaultAction> rounds(Scenario scenario) {
    List<FaultAction> rounds = new ArrayList<>();
    for (Fault fault : scenario.faults()) {
      if (fault instanceof Fault.Once(FaultAction action)
          && action.id().contains("-targeted-")
          && (rounds.isEmpty() || end(action).minus(end(rounds.getLast())).toMillis() > 0)) {
        rounds.add(action);
      }
    }
    return rounds;
  }

  private static List<NodeId> excluded(FaultAction round) {
    return ((Target.Named) round.effect().aim().orElseThrow()).nodes();
  }

  private static Duration start(FaultAction fault) {
    return ((StartCondition.At) fault.start()).time();
  }

  private static Duration end(FaultAction fault) {
    return start(fault).plus(fault.duration().orElseThrow());
  }

  @Test
  void onlyPermittedFaultsAreUsed() {
    assertThat(rotations(raft(3, "fuzz.faults=[partition]"), 20).toList())
        .flatExtracting(Scenario::faults)
        .isNotEmpty()
        .allMatch(fault -> fault.effect() instanceof Effect.Partition);
  }

  /** R35 and R36 lose an acknowledged entry in a crash; any other replica would restore it. */
  @ParameterizedTest
  @ValueSource(strings = {"R35", "R36"})
  void clientsSeeWhatTheIntersectionForgets(String flaw) {
    SeedRunner runner = new SeedRunner(PROTOCOLS);

    assertThat(
            rotations(raft(3, "system.flaw=" + flaw), 150)
                .anyMatch(run -> runner.run(run).failed()))
        .isTrue();
  }

  @Test
  void theCorrectProtocolServesClientsAndPasses() {
    SeedRunner runner = new SeedRunner(PROTOCOLS);

    assertThat(rotations(raft(3), 40).map(run -> runner.run(run).outcome()))
        .containsOnly(SeedOutcome.PASSED);
  }

  @Test
  void campaignsRotateQuorumsOnlyIfAServerCanBeSpared() {
    assertThat(QuorumRotationGenerator.excludedCount(raft(2).system().nodes(), budget(2))).isZero();
    assertThat(QuorumRotationGenerator.excludedCount(raft(5).system().nodes(), budget(5)))
        .isEqualTo(2);
  }

  private static FaultBudget budget(int servers) {
    return PROTOCOLS.deploy(raft(servers).system()).budget();
  }
}
