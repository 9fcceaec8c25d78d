package dev.faultline.servicelevel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.values.Sections;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceLevelObjectiveTest {
  @ParameterizedTest
  @CsvSource({
    "1, 1000, 1, availability",
    "0, 1000, 1, availability",
    "0.9, 999, 1, window",
    "0.9, 1000, 0, latency"
  })
  void anImpossibleObjectiveIsRefused(double availability, long window, long latency, String key) {
    assertThatThrownBy(() ->
            new ServiceLevelObjective(
                Optional.of(new Share(availability)),
                Optional.of(Duration.ofMillis(window)),
                Optional.of(Duration.ofMillis(latency))))
        .hasMessageContaining(key);
  }

  @Test
  void theScenarioOverridesTheAvailabilityObjectiveOfTheSystem() {
    Optional<ServiceLevelObjective.Provider> system =
        Optional.of(() -> Optional.of(new Share(0.9)));
    ServiceLevelObjective stated =
        new ServiceLevelObjective(Optional.of(new Share(0.99)), Optional.empty(), Optional.empty());

    assertThat(ServiceLevelObjective.of(Sections.NONE, system).availability())
        .contains(new Share(0.9));
    assertThat(ServiceLevelObjective.of(Sections.NONE.with(stated), system)).isEqualTo(stated);
    assertThat(stated.windowOrDefault()).hasDays(30);
  }
}
