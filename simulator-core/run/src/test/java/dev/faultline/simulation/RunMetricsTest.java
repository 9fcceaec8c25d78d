package dev.faultline.simulation;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultRule;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.FaultObservations;
import dev.faultline.trace.Effectuation;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What keeps measuring cheap changes no figure. */
class RunMetricsTest {
  private static final long SECOND = 1_000_000_000;

  /** More than a run without faults remembers. */
  private static final int REQUESTS = 40_000;

  record Executed(long requestKey) implements Effectuation {}

  private static Optional<Long> duplicatesAfterManyOthers(Runs runs) {
    Stage stage =
        new Stage()
            .opening((node, context) -> {
              if (node.name().equals("n3")) {
                for (int key = 0; key < REQUESTS; key++) {
                  context.report(new Executed(key));
                }
                context.report(new Executed(0));
              }
            });
    return stage
        .play(runs)
        .run()
        .readings()
        .symptoms()
        .executedTwice()
        .map(FaultObservations.Counts::total);
  }

  @Test
  void aLateDuplicateIsSeenInARunWithASingleFault() {
    assertThat(duplicatesAfterManyOthers(new Runs().fault(fault("a", 1000, crash("n1")))))
        .contains(1L);
  }

  @Test
  void aLateDuplicateIsSeenInARunWithOnlyRecurringFaults() {
    FaultRule.Every every =
        new FaultRule.Every(Duration.ofSeconds(6), Duration.ZERO, Optional.empty());
    FaultRule rule = new FaultRule("a", every, Optional.empty(), crash("n1"));

    assertThat(duplicatesAfterManyOthers(new Runs().rule(rule))).contains(1L);
  }
}
