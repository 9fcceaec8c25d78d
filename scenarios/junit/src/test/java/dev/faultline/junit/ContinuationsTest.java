package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.history.Operation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.service.KvOperation;
import dev.faultline.service.RegisterOperation;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("sets system properties")
class ContinuationsTest {
  @RegisterExtension private final FailureFolder failures = new FailureFolder();

  @Test
  void everySeedOfACampaignBeginsWithTheSavedPrefix() {
    Path file = failures.path().resolve("prefix.yaml");
    DirectedTest.of("raft")
        .with("seed=5")
        .run(cluster -> {
          cluster.call("c1", new KvOperation.Put("mine", "a"));
          cluster.crash(cluster.awaitLeader());
          cluster.awaitLeader();
          cluster.savePrefix(file);
        });
    Protocols protocols = Protocols.installed();
    Scenario prefix = new ScenarioLoader(protocols).load(file, List.of());
    Duration end = prefix.prefix().orElseThrow().until();
    LongFunction<Scenario> scenarios = new Swarm(protocols).scenarios(prefix);
    Set<Long> endings = new HashSet<>();

    for (long seed = 1; seed <= 10; seed++) {
      Scenario scenario = scenarios.apply(seed);
      assertThat(new ScenarioValidator(protocols).problem(scenario)).isEmpty();
      assertThat(fingerprintAt(end, scenario)).isEqualTo(fingerprintAt(end, prefix));
      RunResult result = new SeedRunner(protocols).run(scenario).result();
      assertThat(result.violations()).isEmpty();
      assertThat(result.history()).map(Operation::operation).contains(new KvOperation.Get("mine"));
      endings.add(result.fingerprint());
    }
    assertThat(endings).hasSize(10);
  }

  private static long fingerprintAt(Duration time, Scenario scenario) {
    Simulation simulation =
        new SimulationFactory(scenario, Protocols.installed(), SimulationStartListener.NONE)
            .start(Options.DEFAULT);
    simulation.runUntil(time);
    return simulation.fingerprint();
  }

  @Test
  void aContinuationFindsWhatThePrefixHasPrepared() {
    Simulations campaign =
        DirectedTest.of(new LateCopies())
            .with("system.nodes=2", "workload.mix={ read: 100% }", "fuzz.faults=[]")
            .continuations(cluster -> {
              cluster.drop(Messages.of("Copy"));
              cluster.call("c1", new RegisterOperation.Write("a"));
            });

    TestResult first = campaign.seeds(5).stopAfter(1).findings().toList().getFirst();

    assertThat(first.problem().orElseThrow())
        .contains("(linearizable)")
        .doesNotContain("no replay");
  }
}
