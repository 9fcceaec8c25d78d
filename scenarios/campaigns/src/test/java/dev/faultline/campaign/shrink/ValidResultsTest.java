package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioValidator;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shrinking produces only scenarios that the loader accepts. */
@Tag("system")
class ValidResultsTest {
  /** The default heartbeat interval would exceed this election timeout. */
  private static final Scenario FAST_ELECTIONS =
      Failing.text(
          """
          name: fast-elections
          seed: 416
          duration: 20ms
          system:
            protocol: raft
            nodes: 2
            config: { electionTimeout: 15ms..15.5ms, heartbeat: 5ms }
            flaw: R04
          faults: [{ at: 16ms, for: 5us, crash: { target: n1 } }]
          checks: [raft/one-vote-per-term]
          """);

  private static ShrinkResult shrinkBriefly(Scenario scenario) {
    return new Shrinker(Failing.PROTOCOLS, "9.9", Failing.EFFORT.withRuns(500))
        .shrink(scenario)
        .orElseThrow();
  }

  private static Scenario reloaded(ShrinkResult minimal, String command) {
    return Failing.text(MinimalScenarioFormatter.of(minimal, Failing.PROTOCOLS, command));
  }

  @Test
  void aSettingIsNotResetToADefaultThatConflictsWithAnother() {
    ShrinkResult minimal = shrinkBriefly(FAST_ELECTIONS);

    assertThat(reloaded(minimal, "run")).isEqualTo(minimal.scenario());
  }

  @Test
  void theProtocolStillChecksTheSettingsOfAScenarioThatNoFileCanExpress() {
    ShrinkResult minimal = shrinkBriefly(FAST_ELECTIONS.edited(draft -> draft.name = "not a name"));

    assertThat(new ScenarioValidator(Failing.PROTOCOLS).accepts(minimal.scenario().system()))
        .isTrue();
  }

  @Test
  void theLongestNameAndControlCharactersInCommentsStillLoad() {
    ShrinkResult minimal =
        shrinkBriefly(FAST_ELECTIONS.edited(draft -> draft.name = "a".repeat(100)));

    assertThat(reloaded(minimal, "run a\007b\rc: d")).isEqualTo(minimal.scenario());
  }

  @Test
  void aLongListOfStepsDoesNotExceedTheSizeLimitOfAFile() {
    ShrinkResult small = shrinkBriefly(FAST_ELECTIONS);
    ShrinkResult longRun =
        new ShrinkResult(
            small.before(),
            small.after(),
            small.scenario(),
            small.result(),
            Collections.nCopies(50_000, small.steps().getFirst()),
            small.runs(),
            ShrinkResult.End.OUT_OF_TIME);

    assertThat(reloaded(longRun, "run")).isEqualTo(small.scenario());
  }
}
