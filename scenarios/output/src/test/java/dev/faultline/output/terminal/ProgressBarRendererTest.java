package dev.faultline.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import me.tongfei.progressbar.DelegatingProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import org.junit.jupiter.api.Test;

class ProgressBarRendererTest {
  @Test
  void erasingABarKeepsTheInterrupt() {
    ProgressBar bar =
        new ProgressBarBuilder()
            .setConsumer(new DelegatingProgressBarConsumer(line -> {}, 80))
            .build();
    Thread.currentThread().interrupt();

    ProgressBarRenderer.erase(bar);

    assertThat(Thread.interrupted()).isTrue();
  }
}
