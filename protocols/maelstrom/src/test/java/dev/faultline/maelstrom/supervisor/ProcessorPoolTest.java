package dev.faultline.maelstrom.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.linux.Affinity;
import java.util.BitSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ProcessorPoolTest {
  private final ProcessorPool pool = new ProcessorPool();

  @Test
  void aThreadIsPinnedUntilItsLastNodeEnds() {
    Affinity affinity = new Affinity();
    BitSet before = affinity.allowed();

    ProcessorPool.Lease first = pool.acquire();
    ProcessorPool.Lease second = pool.acquire();
    first.close();
    BitSet during = affinity.allowed();
    second.close();

    assertThat(during.cardinality()).isOne();
    assertThat(affinity.allowed()).isEqualTo(before);
  }

  @Test
  void closingAProcessReleasesItsThread() {
    Affinity affinity = new Affinity();
    BitSet before = affinity.allowed();

    ProcessRun.shell("exit").run();

    assertThat(affinity.allowed()).isEqualTo(before);
  }

  @Test
  void concurrentRunsUseAllProcessors() {
    BitSet all = new Affinity().allowed();
    BitSet used = new BitSet();

    for (int run = 0; run < all.cardinality(); run++) {
      try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
        thread.execute(() -> {
          pool.acquire();
          used.or(new Affinity().allowed());
        });
      }
    }

    assertThat(used).isEqualTo(all);
  }
}
