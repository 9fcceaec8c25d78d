package dev.faultline.campaign.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Strategy.Trial;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("system")
class ReservedSeedsStrategyTest {
  private final Protocols protocols = Protocols.installed();
  private final Scenario base =
      new ScenarioLoader(protocols)
          .load(Path.of("../library/raft/calm.yaml"), List.of("fuzz={ duration: 1s, nodes: 3 }"));

  @ParameterizedTest
  @EnumSource(names = {"PCT", "COVERAGE"})
  void onlyTheOtherSeedsAreChanged(Search search) {
    LongFunction<Scenario> drawn = seed -> new Swarm(protocols).draw(base, seed);
    Strategy strategy = new ReservedSeedsStrategy(search.over(drawn), seed -> seed % 2 == 1, drawn);
    int changed = 0;

    for (long seed = 1; seed <= 16; seed++) {
      Trial trial = strategy.next(seed);
      strategy.learn(trial, new SeedRunner(protocols).run(trial.scenario(), trial.observer()));
      if (!trial.scenario().equals(drawn.apply(seed))) {
        assertThat(seed).isEven();
        changed++;
      }
    }

    assertThat(changed).isPositive();
  }
}
