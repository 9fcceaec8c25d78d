package dev.faultline.campaign.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ShrinkCpuBudgetTest {
  private static Duration seconds(long count) {
    return Duration.ofSeconds(count);
  }

  @Test
  void campaignsShareTheTimeAndWhatOneLeavesIsForTheNextOnes() {
    ShrinkCpuBudget allowance = new ShrinkCpuBudget(seconds(30), 2, 3);

    allowance.next();
    assertThat(allowance.among(1)).isEqualTo(seconds(20));
    assertThat(allowance.among(4)).isEqualTo(seconds(5));
    allowance.spend(seconds(6).toNanos());
    assertThat(allowance.among(1)).isEqualTo(seconds(14));

    allowance.next();
    assertThat(allowance.among(1)).isEqualTo(seconds(27));
    allowance.spend(seconds(28).toNanos());
    assertThat(allowance.among(1)).isEqualTo(Duration.ZERO);

    allowance.next();
    assertThat(allowance.among(1)).isEqualTo(seconds(26));
  }
}
