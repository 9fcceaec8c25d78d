package dev.faultline.published;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.check.FactObserver;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How often a first election elects nobody (Ongaro's dissertation, section 9.2): s of n servers are
 * up, messages take l, and timeouts are drawn from a range that is 1 wide.
 */
@Tag("nightly")
class SplitVoteTest {
  private static final int ELECTIONS = 40_000;

  private final Protocols protocols = Protocols.installed();

  @ParameterizedTest(name = "{1} of {0} servers up, latency {2}: {3}")
  @CsvSource({
    "5, 4, 0.01, 0.000592",
    "5, 4, 0.05, 0.014019",
    "5, 4, 0.1,  0.0523",
    "5, 4, 0.2,  0.1808",
    "3, 2, 0.1,  0.1900"
  })
  @DisplayName("votes split as often as the formula says")
  void isAsPublished(int servers, int up, double latency, double probability) {
    Scenario scenario = scenario(servers, up, latency);
    int split = 0;
    for (int seed = 1; seed <= ELECTIONS; seed++) {
      split += isSplit(scenario.withSeed(seed).prepare(protocols)) ? 1 : 0;
    }
    assertThat((double) split / ELECTIONS).isCloseTo(probability, within(0.005));
  }

  private static Scenario scenario(int servers, int up, double latency) {
    StringBuilder down = new StringBuilder();
    for (int server = up + 1; server <= servers; server++) {
      down.append("\n  - { at: 0s, crash: { target: n").append(server).append(" } }");
    }
    String text =
        String.format(
            Locale.ROOT,
            """
            duration: 60s
            system: { protocol: raft, nodes: %d, config: { electionTimeout: 1s..2s } }
            network: { latency: %dms }
            disk: { sync: 0s }
            faults:%s
            """,
            servers,
            Math.round(latency * 1_000),
            down);
    return new ScenarioLoader(Protocols.installed()).parse(text, "split-vote", List.of());
  }

  /** Does a second election start before the first has a leader? */
  private static boolean isSplit(PreparedRun run) {
    Decision decision = new Decision();
    Options options = Options.DEFAULT.checking(Optional.of(List.of()), List.of());
    Simulation simulation =
        new Simulation(run.deployment(), run.settings(), options.observing(decision));
    while (!decision.elected && !decision.split) {
      simulation.step();
    }
    return decision.split;
  }

  /** How the election of the first term ended. */
  private static final class Decision implements FactObserver {
    private boolean elected;
    private boolean split;

    @Override
    public void on(Fact fact, NodeId node, long time, long event) {
      if (fact instanceof BecameLeader leader && leader.term() == 1) {
        elected = true;
      } else if (fact instanceof BecameCandidate candidate && candidate.term() == 2) {
        split = true;
      }
    }
  }
}
