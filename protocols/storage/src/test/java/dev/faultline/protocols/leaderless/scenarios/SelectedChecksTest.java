package dev.faultline.protocols.leaderless.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.simulation.RunResult;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectedChecksTest {
  @ParameterizedTest
  @CsvSource({
    "lost-updates, no-lost-updates, the settings do not guarantee this property",
    "local-quorum, reads-see-writes, the property did not hold",
    "gc-grace, no-resurrection, the property did not hold"
  })
  void aNamedGuaranteeThatIsNotPromisedIsUndecided(String scenario, String guarantee, String why) {
    RunResult result =
        StoreRun.simulate(scenario, List.of("checks=[quorum-store/" + guarantee + "]"));
    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.checks().toString()).contains(why, "require: [" + guarantee + "]");
  }

  @Test
  void aNamedGuaranteeThatIsPromisedHolds() {
    StoreRun.run("calm", "duration=1s", "checks=[quorum-store/reads-see-writes]");
  }

  @Test
  void aRequiredGuaranteeIsCheckedWhicheverChecksAreSelected() {
    RunResult result =
        StoreRun.simulate(
            "lost-updates",
            List.of(
                "duration=1s",
                "checks=[{availability: {atLeast: 1%}}]",
                "system.config.require=[no-lost-updates]"));
    assertThat(result.violations())
        .map(Violation::check)
        .containsOnly("quorum-store/no-lost-updates");
  }

  @Test
  void figuresWaitForHintsEvenIfNoInvariantIsSelected() {
    StoreRun.run(
        "calm",
        "duration=2s",
        "faults=[{at: 1s, stop: {target: n1}}]",
        "checks=[{figure: {divergentKeys: {atMost: 0}}}]");
  }
}
