package dev.faultline.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PeriodicStatusPrinterTest {
  @Test
  @Timeout(60)
  void repeatsTheCountsOfACampaignBeforeAnySeedHasFinished() throws InterruptedException {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    CampaignProgressBar hidden =
        new CampaignProgressBar(CampaignSettings.of(new Seeds(1, 10)), TerminalStyle.PLAIN, false);
    PeriodicStatusPrinter printer =
        new PeriodicStatusPrinter(lines::add, Duration.ofMillis(1), hidden::describeCounts);
    try (printer) {
      assertThat(List.of(lines.take(), lines.take()))
          .allMatch(line -> line.matches("after \\d+ s: 0 seeds, no failure"));
    }
  }

  @Test
  @Timeout(60)
  void aLaterPhaseCountsFromTheStartOfTheWork() throws InterruptedException {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    long origin = System.nanoTime() - Duration.ofSeconds(500).toNanos();
    PeriodicStatusPrinter printer =
        new PeriodicStatusPrinter(lines::add, Duration.ofMillis(1), () -> "shrinking", origin);
    try (printer) {
      assertThat(lines.take()).matches("after 5\\d\\d s: shrinking");
    }
  }
}
