package dev.faultline.cli.shard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.Seeds;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkShardTest {
  @ParameterizedTest
  @CsvSource({"40, 7", "16, 16", "100000000000, 16", "9223372036854775807, 10000"})
  void slicesAreContiguousAndDifferInSizeByAtMostOne(long total, int count) {
    Seeds all = new Seeds(5, total);
    long taken = 0;

    for (int index = 1; index <= count; index++) {
      Seeds slice = new WorkShard(index, count).slice(all).orElseThrow();
      assertThat(slice.first()).isEqualTo(all.first() + taken);
      assertThat(slice.count()).isBetween(total / count, total / count + 1);
      taken += slice.count();
    }

    assertThat(taken).isEqualTo(total);
  }
}
