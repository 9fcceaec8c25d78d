package dev.faultline.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SummaryLayoutTest {
  private final SummaryLayout layout =
      new SummaryLayout(new TerminalStyle(false, true), "PASS", "the answer");

  @Test
  void printsTheAnswerItsEvidenceAndTheNextSteps() {
    layout
        .context("Its context.")
        .evidence(rows -> rows.line(2, "evidence"))
        .evidence(rows -> {})
        .next("Reproduce", "a command")
        .next("Report", "a path");

    assertThat(layout.format(Verbosity.NORMAL))
        .isEqualTo(
            """
            PASS  the answer
            Its context.

              evidence

            Reproduce: a command
            Report:    a path
            """);
    assertThat(layout.format(Verbosity.QUIET)).isEqualTo("PASS  the answer\n");
  }

  @Test
  void repeatsTheAnswerAfterALongOutput() {
    layout.evidence(rows -> IntStream.range(0, 50).forEach(i -> rows.line(2, "row " + i)));

    assertThat(layout.format(Verbosity.NORMAL)).endsWith("row 49\n\nPASS  the answer\n");
  }
}
