package dev.faultline.documentation;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the figures of the page on transactions that no shown output has. */
@Tag("system")
class TransactionsPageTest {
  @Test
  void theAbortedAttemptsOfEachIsolationLevelAreThoseOfItsTrace() {
    String cells =
        Stream.of("serializable", "snapshot-isolation", "read-committed")
            .map(level -> Long.toString(abortedAttempts(level)))
            .collect(joining(" | "));

    assertThat(Page.ROOT.resolve("docs/systems/transactions.md"))
        .content()
        .contains("(`trace --type Busy --to 10s`) | " + cells + " |");
  }

  private static long abortedAttempts(String level) {
    return InProcess.run(
            "trace",
            "two-phase-commit/list-append",
            "--set=system.config.isolation=" + level,
            "--type=Busy",
            "--to=10s")
        .output()
        .lines()
        .filter(line -> line.contains(" handles Busy["))
        .count();
  }
}
