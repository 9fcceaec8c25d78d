package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.wire.AssertionKind;
import dev.faultline.program.wire.GuestAssertion;
import java.util.List;
import org.junit.jupiter.api.Test;

class AssertionGoalsTest {
  private static final List<GuestAssertion> CATALOG =
      List.of(new GuestAssertion(AssertionKind.UNREACHABLE, "the balance is negative", "Bank"));

  @Test
  void anIgnoredPrefixThatMatchesNothingHasNoEffect() {
    assertThat(new AssertionGoals(CATALOG, List.of("the balance", "Bank", "Shop")).diagnose())
        .singleElement()
        .asString()
        .contains("'Shop'", "[settings/no-effect]");
  }
}
