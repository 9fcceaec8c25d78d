package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.EffectKind;
import dev.faultline.scenario.fault.FaultKind;
import org.junit.jupiter.api.Test;

class EffectKindTest {

  /** A rolling restart is not injected itself: it expands into stops, kills or crashes. */
  @Test
  void everyFaultOfTheLanguageHasAnEffectKind() {
    assertThat(FaultKind.values())
        .filteredOn(kind -> EffectKind.of(kind.word()) == EffectKind.OTHER)
        .containsExactly(FaultKind.ROLLING_RESTART);
  }
}
