package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.program.wire.AssertionKind;
import dev.faultline.program.wire.GuestAssertion;
import dev.faultline.values.Semantics;
import java.util.List;
import org.junit.jupiter.api.Test;

class AssertionGoalsTest {
  private static final List<GuestAssertion> CATALOG =
      List.of(new GuestAssertion(AssertionKind.UNREACHABLE, "the balance is negative", "Bank"));

  @Test
  void anIgnoredPrefixThatMatchesNothingHasNoEffect() {
    assertThat(
            new AssertionGoals(CATALOG, List.of("the balance", "Bank", "Shop"))
                .diagnose(Semantics.CURRENT))
        .singleElement()
        .asString()
        .contains("'Shop'", "[settings/no-effect]");
  }

  @Test
  void earlierSemanticsWarnOnlyOfAProgramWithAssertions() {
    Semantics earlier = Semantics.values()[0];

    assertThat(new AssertionGoals(CATALOG, List.of()).diagnose(earlier))
        .map(Diagnostic::id)
        .containsExactly("program/unchecked-assertions");
    assertThat(new AssertionGoals(List.of(), List.of()).diagnose(earlier)).isEmpty();
  }
}
