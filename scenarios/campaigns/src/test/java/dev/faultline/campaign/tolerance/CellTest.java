package dev.faultline.campaign.tolerance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.FactCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.RunMeasurements;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.RunNotes;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Share;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CellTest {
  private static final Condition CONDITION = new Condition("2 of 3", List.of(), true);
  private static final Check LIMIT = new Check.Limit(new AvailabilityThreshold(Share.parse("50%")));

  private final Scenario scenario =
      new ScenarioLoader(Protocols.installed())
          .parse("system: { protocol: raft }", "raft", List.of())
          .edited(draft -> draft.checks = List.of(new Check.Linearizable(), LIMIT));

  private SeedRun broke(String... checks) {
    List<Violation> violations =
        Arrays.stream(checks)
            .map(check -> new Violation(check, "broken", 0, 0, List.of(), Optional.empty()))
            .toList();
    RunResult result =
        new RunResult(
            1,
            violations.isEmpty() ? Verdict.PASS : Verdict.VIOLATION,
            violations,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            0,
            0,
            0,
            0,
            0,
            0,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            RunMeasurements.NONE,
            RunNotes.NONE);
    return new SeedRun(scenario, result, new FactCounts(List.of()));
  }

  private static String broken(Cell cell) {
    return cell.violation().map(Violation::check).orElse("nothing");
  }

  @Test
  @DisplayName("a run that lost data is unsafe, also when it was found stuck before")
  void unsafeThoughStuck() {
    Cell cell = Cell.of(CONDITION, List.of(broke(), broke("liveness", "linearizable")));

    assertThat(cell.unsafe()).isEqualTo(1);
    assertThat(cell.unserved()).isZero();
    assertThat(broken(cell)).isEqualTo("linearizable");
    assertThat(cell.isOfService()).isFalse();
  }

  @Test
  @DisplayName("what shows a loss of data is judged without the checks of service that hide it")
  void shownAlone() {
    Scenario showing =
        Cell.of(CONDITION, List.of(broke("liveness", "linearizable"))).showing().orElseThrow();

    assertThat(showing.recovery()).isEqualTo(HealingPolicy.NONE);
    assertThat(showing.checks()).containsExactly(new Check.Linearizable());
  }

  @Test
  @DisplayName("a run that is only stuck is unserved, and shown as it was")
  void stuck() {
    Cell cell = Cell.of(CONDITION, List.of(broke("liveness")));

    assertThat(cell.unsafe()).isZero();
    assertThat(cell.unserved()).isEqualTo(1);
    assertThat(broken(cell)).isEqualTo("liveness");
    assertThat(cell.isOfService()).isTrue();
    assertThat(cell.showing()).contains(scenario);
  }
}
