package dev.faultline.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SameRuleTest {
  @Test
  @DisplayName("it answers every question about a rule itself, those with a usual answer too")
  void complete() {
    assertThat(Arrays.stream(SameRule.class.getDeclaredMethods()).map(Method::getName))
        .containsAll(Arrays.stream(Invariant.class.getMethods()).map(Method::getName).toList());
  }
}
