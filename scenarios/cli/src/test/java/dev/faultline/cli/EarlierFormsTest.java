package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.shrink.Minimal;
import dev.faultline.cli.bisect.Bisection;
import dev.faultline.cli.bisect.Trial;
import dev.faultline.cli.bisect.WorkTree;
import dev.faultline.cli.record.OperationCounts;
import dev.faultline.cli.terminal.Ink;
import dev.faultline.cli.terminal.ShrinkSummary;
import dev.faultline.comparison.Measures;
import dev.faultline.metrics.Availability;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Programs that know nothing of what public classes learned since can use them as before. */
class EarlierFormsTest {
  @Test
  @SuppressWarnings("deprecation")
  void countsOfClientsThatHadTime() {
    assertThat(new OperationCounts(5, 2, 1).total()).isEqualTo(8);
  }

  @Test
  void measuresOfClientsThatHadTime() {
    Measures measures = new Measures(Optional.empty(), Availability.of(List.of(), 1), 10, 5);
    assertThat(measures.clientLoad().isTooMuch()).isFalse();
  }

  @Test
  void searchesThatNobodyInterrupts() throws NoSuchMethodException {
    assertThat(
            Bisection.class.getConstructor(
                WorkTree.class, Trial.class, Function.class, Consumer.class))
        .isNotNull();
    assertThat(
            ShrinkSummary.class.getMethod("of", Minimal.class, Path.class, String.class, Ink.class))
        .isNotNull();
  }
}
