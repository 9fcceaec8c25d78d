package dev.faultline.campaign.score;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FlawlessBaselineRunsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Swarm SWARM = new Swarm(PROTOCOLS);
  private static final SeedRunner RUNNER = new SeedRunner(PROTOCOLS);
  private static final int SEEDS = 3;

  private static Scenario drawn(String protocol, Optional<String> flaw, long seed) {
    String system = "system: { protocol: " + protocol + " }\n";
    Scenario base = new ScenarioLoader(PROTOCOLS).parse(system, "any", List.of());
    return SWARM.draw(base.edited(draft -> draft.system = draft.system.withFlaw(flaw)), seed);
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos", "paxos", "consensus"})
  @DisplayName("where a flaw is said to make no difference, the run is the same with it")
  void same(String name) {
    Protocol<?> protocol = PROTOCOLS.require(name);
    for (long seed = 1; seed <= SEEDS; seed++) {
      long correct = fingerprint(drawn(name, Optional.empty(), seed));
      FlawlessBaselineRuns survey =
          FlawlessBaselineRuns.of(protocol, each -> drawn(name, Optional.empty(), each), seed, 1);
      for (Flaw flaw : protocol.flaws()) {
        if (survey.differing(flaw).isEmpty()) {
          assertThat(fingerprint(drawn(name, Optional.of(flaw.id()), seed)))
              .as("%s in seed %d", flaw.id(), seed)
              .isEqualTo(correct);
        }
      }
    }
  }

  private static long fingerprint(Scenario scenario) {
    return RUNNER.run(scenario).result().fingerprint();
  }
}
