package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Does for {@link Scenario} what {@code RecordCopiesTest} does for the wide records of the core.
 */
class FrozenScenarioTest {
  @Test
  void scenarioGetsNoMoreComponentsOrConstructors() {
    assertThat(Scenario.class.getRecordComponents())
        .as(
            "Scenario is frozen, because a new component breaks users' record patterns: put the value into one of its sections")
        .hasSize(22);
    assertThat(Scenario.class.getConstructors())
        .as("Scenario gets no more constructors: ScenarioDraft is its builder")
        .hasSize(3);
  }
}
