package dev.faultline.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FaultRuleIdTest {
  @Test
  void removesOnlyTheNumberOfAnOccurrence() {
    assertThat(FaultRule.idOf("f3.12")).isEqualTo("f3");
    assertThat(FaultRule.idOf("1.2.3")).isEqualTo("1.2");
    for (String id : List.of("", "f3", "12", ".12", "f3.", "f3.x1")) {
      assertThat(FaultRule.idOf(id)).isEqualTo(id);
    }
  }
}
