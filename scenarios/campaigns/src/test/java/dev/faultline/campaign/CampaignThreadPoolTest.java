package dev.faultline.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.execution.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CampaignThreadPoolTest {
  private final List<Double> shares = new ArrayList<>();

  private List<Integer> run(List<Supplier<Integer>> work, boolean isCancelled) {
    Progress progress = shares::add;
    try (CampaignThreadPool pool = new CampaignThreadPool(2)) {
      return pool.runAll(work, () -> isCancelled, progress.inSteps(work.size()));
    }
  }

  private static Supplier<Integer> throwing(RuntimeException thrown) {
    return () -> {
      throw thrown;
    };
  }

  @Test
  void resultsEndBeforeTheFirstCancelledTask() {
    Supplier<Integer> cancelled = throwing(new CancellationException());

    assertThat(run(List.of(() -> 1, () -> 2, cancelled, () -> 4), false)).containsExactly(1, 2);
    assertThat(shares).containsExactly(0.25, 0.5);
  }

  @Test
  void noTaskStartsAfterCancellation() {
    assertThat(run(List.of(() -> 1), true)).isEmpty();
  }

  @Test
  void theCallerGetsWhatATaskThrew() {
    RuntimeException thrown = new IllegalStateException("broken");

    assertThatThrownBy(() -> run(List.of(throwing(thrown)), false)).isSameAs(thrown);
  }
}
