package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.scenario.fault.FaultParameterSource;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A new effect needs a kind, which the scenario language and campaigns know it by. */
class FaultParameterGeneratorTest {
  private static final int SEEDS = 100;

  @Test
  void everyEffectIsDrawnByTheKindThatItIsOf() {
    FaultParameterSource pool = pool();
    Set<Class<?>> drawn = new HashSet<>();
    for (FaultKind kind : FaultKind.ofEffects()) {
      for (int seed = 1; seed <= SEEDS; seed++) {
        Effect effect = FaultDescriptors.of(kind).draw(pool, SeededRandom.of("test", seed));
        assertThat(effect.kind()).isEqualTo(kind);
        drawn.add(effect.getClass());
      }
    }
    assertThat(drawn).containsExactlyInAnyOrder(Effect.class.getPermittedSubclasses());
  }

  /** Of five servers that tolerate everything. */
  private static FaultParameterSource pool() {
    List<NodeId> servers = ScenarioNodes.numbered("n", 5);
    FaultGenerationContext scene =
        new FaultGenerationContext(
            servers,
            servers,
            ScenarioNodes.numbered("c", 2),
            List.of(),
            servers,
            List.of(),
            List.of(),
            Duration.ofSeconds(30),
            new FaultBudget(2, 1, new ClockAssumption.None(), true),
            List.of(),
            List.of(NodeId.of("api")));
    DefaultFuzzRanges usual = new DefaultFuzzRanges(1e8);
    return new FaultParameterGenerator(
        scene, new SimulatedEnvironmentGenerator(FuzzSection.USUAL, usual), usual, false);
  }
}
