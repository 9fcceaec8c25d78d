package dev.faultline.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ScenarioValidatorTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Scenario VALID =
      parse(
          """
          duration: 2s
          system: { protocol: raft, nodes: 3 }
          faults: [{ at: 1s, crash: { target: n3 } }]
          """);

  private final ScenarioValidator validator = new ScenarioValidator(PROTOCOLS);

  private static Scenario parse(String text) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "test", List.of());
  }

  @Test
  void acceptsWhatTheLoaderRead() {
    assertThat(validator.problem(VALID)).isEmpty();
  }

  @Test
  void rejectsAFaultOfARemovedServer() {
    Scenario smaller = VALID.edited(draft -> draft.system = draft.system.resized(2, 0));

    assertThat(validator.problem(smaller).orElseThrow()).startsWith("faults[0]").contains("n3");
  }

  @Test
  void rejectsAFaultAfterTheEnd() {
    Scenario shorter = VALID.edited(draft -> draft.duration = Duration.ofMillis(500));

    assertThat(validator.problem(shorter).orElseThrow()).startsWith("faults[0].at");
  }

  @Test
  void rejectsWhatWouldLoadAsAnotherScenario() {
    List<NodeId> withGap = List.of(VALID.system().nodes().get(0), VALID.system().nodes().get(2));
    Scenario renumbered =
        VALID.edited(draft -> {
          draft.system = draft.system.withServers(withGap, List.of());
          draft.faults = List.of();
        });

    assertThat(validator.accepts(renumbered)).isFalse();
  }

  @Test
  void validSectionsThatContradictEachOtherAreRejectedWithoutEncodingToo() {
    Scenario removing =
        parse("system: { protocol: raft, nodes: 3 }\nfaults: [{ at: 1s, remove: { target: n1 } }]");
    Scenario checking =
        parse(
            """
            system: { protocol: balancer, config: { health: { check: { interval: 100ms, timeout: 10ms } } } }
            workload: {}
            """);
    NetworkSection slow = parse("system: { protocol: raft }\nnetwork: { latency: 50ms }").network();
    Scenario kafka = parse("system: { protocol: kafka }");

    assertThat(List.of(VALID, removing, checking, kafka)).allMatch(validator::acceptsCombination);
    assertThat(
            List.of(
                VALID.edited(draft -> draft.duration = Duration.ofSeconds(1)),
                removing.edited(draft -> draft.recovery = HealingPolicy.CORE),
                removing.edited(draft -> draft.system = draft.system.resized(1, 0)),
                checking.edited(draft -> draft.network = slow),
                kafka.edited(draft -> draft.network = NetworkSection.CALM)))
        .noneMatch(validator::accepts)
        .noneMatch(validator::acceptsCombination);
  }

  @Test
  void aNameOrASystemThatWouldNotLoadIsRejectedWithoutEncodingTheRest() {
    List<NodeId> withGap = List.of(VALID.system().nodes().get(0), VALID.system().nodes().get(2));
    Predicate<Scenario> accepted = validator::acceptsSystemAndCombination;

    assertThat(accepted)
        .accepts(VALID)
        .rejects(VALID.edited(draft -> draft.name = "not a name"))
        .rejects(
            VALID.edited(draft -> draft.system = draft.system.withServers(withGap, List.of())));
  }

  @Test
  void variantsAreValidatedOnlyIfTheirBaseIsValid() {
    Scenario invalid = VALID.edited(draft -> draft.name = "not a name");

    assertThat(validator.forVariantsOf(VALID)).accepts(VALID.withSeed(2)).rejects(invalid);
    assertThat(validator.forVariantsOf(invalid)).accepts(invalid.withSeed(2));
  }

  private record OwnGate() implements Validation {
    @Override
    public String name() {
      return "own";
    }

    @Override
    public Judgement judge(Ending ending) {
      return new Judgement(Verdict.PASS, 1, Optional.empty(), Optional.empty());
    }
  }

  @Test
  void aScenarioThatNoFileCanExpressIsStillVariedAndGetsItsStatedFaults() {
    List<Check> checks = List.of(new Check.Limit(new OwnGate()));
    Scenario base =
        parse(
                """
                duration: 3s
                system: { protocol: raft }
                workload: {}
                faults: [{ at: 1s, for: 1s, pause: { target: n1 } }]
                fuzz: { keep: [checks] }
                """)
            .edited(draft -> draft.checks = checks);
    Swarm swarm = new Swarm(PROTOCOLS);

    assertThat(validator.problem(base))
        .contains("this scenario cannot be written as a scenario file");
    assertThat(swarm.draw(base, 2).checks()).isEqualTo(checks);
    assertThat(swarm.draw(base, 2).network()).isNotEqualTo(base.network());
    assertThat(swarm.neverDrawn(base)).isEmpty();
  }

  /** Some drawn networks are too slow for the timeout of the health check. */
  @Test
  void aSeedThatIsDrawnAgainStillHasTheStatedNumberOfServers() {
    Scenario base =
        parse(
            """
            system:
              protocol: balancer
              nodes: 2
              config: { health: { check: { interval: 100ms, timeout: 10ms } } }
            workload: {}
            fuzz: { nodes: 4 }
            """);
    Swarm swarm = new Swarm(PROTOCOLS);
    int stated = base.system().resized(4, 0).nodes().size();

    assertThat(LongStream.rangeClosed(1, 30).mapToObj(seed -> swarm.draw(base, seed)))
        .allSatisfy(drawn -> assertThat(drawn.system().nodes()).hasSize(stated));
  }

  @Test
  void aSeedWhoseGeneratedScenarioIsInvalidRunsAsWrittenAndTheUserIsTold() {
    Scenario base =
        parse(
            """
            duration: 20s
            system: { protocol: raft }
            workload: {}
            checks: [{ availability: { atLeast: 50%, window: 10s } }]
            fuzz: { keep: [checks], duration: 1s }
            """);
    Swarm swarm = new Swarm(PROTOCOLS);

    assertThat(validator.problem(swarm.draw(base, 2))).isEmpty();
    assertThat(swarm.neverDrawn(base))
        .singleElement()
        .asString()
        .contains("run the scenario as written: checks[0].availability.window");
  }
}
