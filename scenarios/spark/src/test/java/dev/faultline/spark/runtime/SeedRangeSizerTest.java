package dev.faultline.spark.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SeedRangeSizerTest {
  private static final long SECOND = 1_000_000_000;
  private static final long MANY = Long.MAX_VALUE;

  private final SeedRangeSizer sizer = new SeedRangeSizer(50_000);

  @Test
  void rangesBeginWithOneSeedAndGrowGradually() {
    assertThat(sizer.next(MANY, 4, 0, MANY)).isOne();
    sizer.finished(1, 1);
    assertThat(sizer.next(MANY, 4, 0, MANY)).isEqualTo(4);
  }

  @Test
  void rangesTakeLongerInALongCampaignAndShrinkTowardsItsEnd() {
    sizer.finished(1_000, 10 * SECOND);

    assertThat(sizer.next(MANY, 4, 0, MANY)).isEqualTo(200);
    assertThat(sizer.next(MANY, 4, 3_600 * SECOND, MANY)).isEqualTo(1_000);
    assertThat(sizer.next(MANY, 4, 3_600 * SECOND, 4 * SECOND)).isEqualTo(100);
    assertThat(sizer.next(400, 4, 3_600 * SECOND, MANY)).isEqualTo(100);
    assertThat(sizer.next(7, 4, 3_600 * SECOND, MANY)).isEqualTo(7);
  }
}
