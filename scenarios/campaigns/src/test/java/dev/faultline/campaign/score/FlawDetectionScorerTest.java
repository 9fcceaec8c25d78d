package dev.faultline.campaign.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.execution.Progress;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class FlawDetectionScorerTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final SeedRunner RUNNER = new SeedRunner(PROTOCOLS);
  private static final Flaw R13 = flaw("R13");

  private final List<Scenario> shrunk = new ArrayList<>();
  private final List<Double> progress = new ArrayList<>();

  private static Flaw flaw(String id) {
    return PROTOCOLS.require("raft").flaws().stream()
        .filter(flaw -> flaw.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private Score score(Swarm swarm, int seeds, int cleanSeeds) {
    return score(swarm, seeds, cleanSeeds, new TreeMap<>(), profile -> true);
  }

  private Score score(
      Swarm swarm,
      int seeds,
      int cleanSeeds,
      SortedMap<String, Scenario> profiles,
      Predicate<Scenario> tolerated) {
    BaseScenarios bases = new BaseScenarios(load("base", ""), profiles, tolerated);
    ScorePlan plan =
        new ScorePlan(
            "raft", List.of(R13), bases, List.of(Search.RANDOM), 3, seeds, cleanSeeds, 1, 1);
    Progress heard = progress::add;
    return new FlawDetectionScorer(plan, swarm::draw, RUNNER, this::shrink, () -> false)
        .score(heard);
  }

  private static Scenario load(String name, String more) {
    return new ScenarioLoader(PROTOCOLS)
        .parse("system: { protocol: raft }\n" + more, name, List.of());
  }

  private OptionalInt shrink(Scenario failing) {
    shrunk.add(failing);
    return OptionalInt.of(7);
  }

  @Test
  @DisplayName("what each campaign finds is shrunk")
  void shrinksAll() {
    Score score = score(new Swarm(PROTOCOLS), 60, 0);
    assertThat(score.shrunk().get("R13")).hasSize(3).allMatch(failure -> failure.steps() == 7);
    assertThat(shrunk)
        .containsExactlyElementsOf(
            score.tallies().getFirst().hunts().stream()
                .map(hunt -> hunt.caught().orElseThrow().scenario())
                .toList());
  }

  @Test
  @DisplayName("campaigns have seeds of their own, one after the other; the correct protocol too")
  void seeds() {
    Score score = score(new Swarm(PROTOCOLS), 2, 5);
    List<FlawSearchResult> hunts = score.tallies().getFirst().hunts();
    for (int i = 0; i < hunts.size(); i++) {
      long first = 1 + 2L * i;
      hunts
          .get(i)
          .caught()
          .ifPresent(caught -> assertThat(caught.scenario().seed()).isBetween(first, first + 1));
    }
    assertThat(score.patrols())
        .singleElement()
        .satisfies(patrol -> assertThat(patrol.counts().total()).isEqualTo(5));
    assertThat(progress).isSorted();
  }

  @Test
  @DisplayName("a flaw is looked for in the circumstances that its profile keeps")
  void profile() {
    Score score = score(new Swarm(PROTOCOLS), 60, 10, narrow(), profile -> true);
    assertThat(score.tallies().getFirst().hunts())
        .flatExtracting(hunt -> hunt.caught().stream().toList())
        .isNotEmpty()
        .allSatisfy(caught -> {
          assertThat(caught.scenario().name()).isEqualTo("narrow");
          assertThat(caught.scenario().system().flaw()).contains("R13");
          assertThat(caught.scenario().faults()).isEmpty();
        });
    assertThat(score.patrols())
        .extracting(patrol -> patrol.profile().orElse("plain"), patrol -> patrol.counts().total())
        .containsExactly(tuple("plain", 5L), tuple("narrow", 5L));
  }

  @Test
  @DisplayName(
      "nothing is asked of the correct protocol in circumstances that it does not tolerate")
  void intolerable() {
    Score score = score(new Swarm(PROTOCOLS), 60, 10, narrow(), profile -> false);
    assertThat(score.patrols())
        .extracting(patrol -> patrol.profile().orElse("plain"), patrol -> patrol.counts().total())
        .containsExactly(tuple("plain", 10L));
  }

  @Test
  @DisplayName("whoever interrupts gets the flaws that were done by then")
  void interrupted() {
    Swarm swarm = new Swarm(PROTOCOLS);
    AtomicBoolean interrupted = new AtomicBoolean();
    BaseScenarios bases = new BaseScenarios(load("base", ""), new TreeMap<>(), profile -> true);
    List<Flaw> flaws = List.of(R13, flaw("R04"), flaw("R24"));
    ScorePlan plan = new ScorePlan("raft", flaws, bases, List.of(Search.RANDOM), 1, 60, 60, 1, 1);

    Score score =
        new FlawDetectionScorer(
                plan,
                (scenario, seed) -> {
                  interrupted.compareAndSet(
                      false, scenario.system().flaw().equals(Optional.of("R04")));
                  return swarm.draw(scenario, seed);
                },
                RUNNER,
                this::shrink,
                interrupted::get)
            .score(Progress.NONE);

    assertThat(score.tallies()).extracting(StrategyResults::flaw).containsExactly(R13);
    assertThat(score.patrols()).isEmpty();
    assertThat(score.isWanting()).isFalse();
  }

  private static SortedMap<String, Scenario> narrow() {
    String conditions = "duration: 2s\nfuzz: { faults: [], duration: 2s }\n";
    return new TreeMap<>(Map.of("R13", load("narrow", conditions)));
  }
}
