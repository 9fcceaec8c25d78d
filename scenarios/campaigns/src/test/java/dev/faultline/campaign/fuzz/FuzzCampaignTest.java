package dev.faultline.campaign.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.CampaignVerdict;
import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.SampledRun;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.check.Verdict;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunSettings.Bounds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A campaign as a library call, without a command line. */
@Tag("system")
class FuzzCampaignTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Path FLAWED = Path.of("../library/raft/flaw-r04-forgotten-vote.yaml");
  private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
  private static final Scenario CORRECT =
      LOADER.parse(
          "duration: 2s\nsystem: { protocol: raft, nodes: 3 }\nworkload: {}", "correct", List.of());

  private final Log log = new Log();

  /** Notes the calls that a campaign makes. */
  private static final class Log implements FuzzListener {
    final List<String> calls = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    volatile boolean cancelled;
    boolean interruptsAfterShrinking;
    boolean cancelsAfterSearch;

    @Override
    public void searchStarted(CampaignSettings settings) {
      calls.add("search");
    }

    @Override
    public void searchEnded() {
      calls.add("searched");
      if (cancelsAfterSearch) {
        cancelled = true;
      }
    }

    @Override
    public void found(FailureGroup group) {
      calls.add("found");
    }

    @Override
    public Task startTask(String name) {
      calls.add(name);
      return share -> {};
    }

    @Override
    public void failuresReady(CampaignResult search, List<FuzzFailure> failures, List<Hang> hangs) {
      calls.add(failures.size() + " ready");
      if (interruptsAfterShrinking) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void canaryFailed(IOException cause) {
      calls.add("canary failed");
    }

    @Override
    public void note(String note) {
      notes.add(note);
    }

    @Override
    public boolean isCancelled() {
      return cancelled;
    }
  }

  private FuzzResult run(
      Scenario scenario,
      long seeds,
      List<Path> corpus,
      Optional<CampaignDeterminismChecker> canary) {
    Duration ample = Duration.ofMinutes(10);
    FuzzPlan.Shrinking shrinking =
        new FuzzPlan.Shrinking(
            "9.9", new ShrinkLimits(100, ample), new ShrinkCpuBudget(ample, 1, 1));
    return FuzzCampaign.run(
        new FuzzPlan(
            scenario,
            PROTOCOLS,
            CampaignSettings.of(new Seeds(1, seeds)).stoppingAfter(1),
            Search.RANDOM,
            false,
            FuzzPlan.DEFAULT_MAX_UNDECIDED,
            corpus,
            Optional.of(shrinking),
            canary),
        log);
  }

  private static CampaignDeterminismChecker failingCanary() {
    return new CampaignDeterminismChecker(
        PROTOCOLS, List.of("no-such-command"), List.of(), run -> "");
  }

  @Test
  void aCorrectProtocolPasses() {
    FuzzResult result = run(CORRECT, 20, List.of(), Optional.empty());

    assertThat(result.verdict()).isEqualTo(new CampaignVerdict(Verdict.PASS, List.of()));
    assertThat(result.asExpected()).isTrue();
    assertThat(result.search().counts().total()).isEqualTo(20);
    assertThat(log.calls).containsExactly("search", "searched", "0 ready");
  }

  @Test
  void aCampaignThatIsInterruptedBeforeItsOwnSeedIsUndecided() {
    log.cancelsAfterSearch = true;

    assertThat(run(CORRECT, 20, List.of(), Optional.empty()).verdict())
        .isEqualTo(
            new CampaignVerdict(
                Verdict.UNDECIDED,
                List.of(
                    "as it is written, with seed 1, the scenario did not finish before the interruption")));
  }

  @Test
  void theFirstUndecidedSeedIsNamedWithItsReason() {
    Scenario bounded = CORRECT.edited(draft -> draft.bounds = new Bounds(30, 30));

    FuzzResult result = run(bounded, 3, List.of(), Optional.empty());

    assertThat(result.search().counts().undecided()).isEqualTo(3);
    assertThat(log.notes).containsExactly("seed 1 is undecided: more than 30 events");
  }

  @Test
  void aFailureIsReportedWhenFoundAndAgainWhenShrunk() {
    FuzzResult result = run(LOADER.load(FLAWED, List.of()), 2000, List.of(), Optional.empty());

    assertThat(result.verdict().verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(result.failures())
        .singleElement()
        .satisfies(failure -> {
          assertThat(failure.minimal()).isPresent();
          assertThat(new SeedRunner(PROTOCOLS).run(failure.scenario()).failed()).isTrue();
        });
    assertThat(log.calls)
        .startsWith("search", "found", "searched", "shrinking")
        .endsWith("1 ready");
  }

  @Test
  void theCanaryRepeatsTheFailureThatEndedACampaignAndOtherwiseASample() {
    Scenario flawed =
        CORRECT.edited(draft -> draft.system = draft.system.withFlaw(Optional.of("R04")));
    CampaignResult stopped = run(flawed, 2000, List.of(), Optional.empty()).search();
    CampaignResult passed = run(CORRECT, 3, List.of(), Optional.empty()).search();

    assertThat(stopped.counts().passed()).isPositive();
    assertThat(FuzzCampaign.canarySample(flawed, stopped))
        .extracting(SampledRun::scenario)
        .containsExactly(stopped.groups().getFirst().smallest().scenario());
    assertThat(FuzzCampaign.canarySample(CORRECT, passed)).hasSize(3);
  }

  @Test
  void aRegressionFailsTheCampaignThoughAllSeedsPass() {
    FuzzResult result =
        run(CORRECT, 2, List.of(FLAWED, Path.of("../library/raft/calm.yaml")), Optional.empty());

    assertThat(result.failures()).isEmpty();
    assertThat(result.regressions()).extracting(RegressionFailure::file).containsExactly(FLAWED);
    assertThat(result.verdict().verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(result.asExpected()).isFalse();
    assertThat(log.notes).contains("regression corpus: 1 of 2 no longer fail");
  }

  @Test
  void aCanaryThatCannotRunLeavesTheCampaignUndecided() {
    FuzzResult result = run(CORRECT, 2, List.of(), Optional.of(failingCanary()));

    assertThat(result.verdict().verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.verdict().doubts())
        .contains("determinism was not checked: the runs could not be compared with a second JVM");
    assertThat(log.calls).endsWith("0 ready", "checking determinism", "canary failed");
  }

  @Test
  void aCanaryThatCannotRunDoesNotMeetAnExpectationOfUndecided() {
    Scenario undecided =
        LOADER.parse(
            "duration: 2s\nsystem: { protocol: raft, nodes: 3 }\nworkload: {}\nexpect: undecided",
            "undecided",
            List.of());

    FuzzResult result = run(undecided, 2, List.of(), Optional.of(failingCanary()));

    assertThat(result.verdict().verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.asExpected()).isFalse();
  }

  @Test
  void anInterruptEndsTheCanaryWithoutAFindingAndDeletesItsFiles() {
    log.interruptsAfterShrinking = true;
    try {
      assertThatThrownBy(() -> run(CORRECT, 2, List.of(), Optional.of(failingCanary())))
          .isInstanceOf(CancellationException.class);
    } finally {
      var unused = Thread.interrupted();
    }

    assertThat(log.calls).endsWith("checking determinism");
    assertThat(log.notes).noneMatch(note -> note.contains("not deleted"));
  }

  @Test
  void aCancelledCampaignIsUndecided() {
    log.cancelled = true;

    FuzzResult result = run(CORRECT, 100_000, List.of(), Optional.empty());

    assertThat(result.search().end()).isEqualTo(new CampaignEnd.Interrupted());
    assertThat(result.verdict().verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.asExpected()).isFalse();
  }
}
