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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new effect needs a kind, which the scenario language and campaigns know it by. */
class FaultParameterGeneratorTest {
  private static final int SEEDS = 100;

  @Test
  void everyEffectIsDrawnByTheKindThatItIsOf() {
    FaultParameterSource pool = pool();
    Set<Class<?>> drawn = new HashSet<>();
    Set<FaultKind> onlyStated = Set.of(FaultKind.ADD_PARTITIONS, FaultKind.PARTITION_NEMESIS);
    for (FaultKind kind :
        FaultKind.ofEffects().stream().filter(each -> !onlyStated.contains(each)).toList()) {
      for (int seed = 1; seed <= SEEDS; seed++) {
        Effect effect = FaultDescriptors.of(kind).draw(pool, SeededRandom.of("test", seed));
        assertThat(effect.kind()).isEqualTo(kind);
        drawn.add(effect.getClass());
      }
    }
    assertThat(
            Stream.of(Effect.class.getPermittedSubclasses())
                .filter(type -> !drawn.contains(type))
                .map(Class::getSimpleName))
        .as("the effects that only scenarios and the generators of families state")
        .containsExactlyInAnyOrder(
            "AddPartitions", "GatedRollingRestart", "MessageClog", "PartitionNemesis", "SlowSyncs");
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
