package dev.faultline.output.terminal;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.score.ControlRunResult;
import dev.faultline.campaign.score.DefaultCampaignResults;
import dev.faultline.campaign.score.DefaultScore;
import dev.faultline.campaign.score.Score;
import dev.faultline.campaign.score.StrategyResults;
import dev.faultline.campaign.search.Search;
import dev.faultline.simulation.Flaw;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.stream.Stream;

/**
 * The default summary of {@code score}. The verbose one is the Markdown that it writes.
 *
 * @param ordinary the result of the default campaign
 * @param targeted the result under the settings that each bug needs
 */
public record ScoreSummary(DefaultScore ordinary, Score targeted, TerminalStyle ink) {
  private static final int SHOWN_ALARMS = 5;

  /**
   * Returns the summary.
   *
   * @param isWanting whether a bug was missed or the correct protocol was blamed
   */
  public SummaryLayout layout(boolean isWanting, boolean isComplete) {
    String verdict =
        isWanting ? ink.bad("FAIL") : isComplete ? ink.good("PASS") : ink.doubtful("UNDECIDED");
    return new SummaryLayout(ink, verdict, answer()).evidence(this::table).evidence(this::remarks);
  }

  private String answer() {
    SeedCounts correct = correct();
    long found = flaws().stream().filter(this::isAlwaysFound).count();
    return targeted.plan().protocol()
        + ": "
        + found
        + " of "
        + NumberFormats.count(flaws().size(), "known bug")
        + " found reliably; "
        + NumberFormats.count(correct.failed(), "false alarm")
        + " in "
        + NumberFormats.count(correct.total(), "seed");
  }

  private List<StrategyResults> byDefault() {
    return ordinary.tallies().stream().map(DefaultCampaignResults::hunts).toList();
  }

  private List<Flaw> flaws() {
    return Stream.concat(byDefault().stream(), targeted.tallies().stream())
        .map(StrategyResults::flaw)
        .distinct()
        .toList();
  }

  /** As for the exit code, the first strategy decides for a bug that has targeted campaigns. */
  private boolean isAlwaysFound(Flaw flaw) {
    return Stream.concat(
            targeted.of(targeted.plan().searches().getFirst()).stream(), byDefault().stream())
        .filter(tally -> tally.flaw().equals(flaw))
        .findFirst()
        .filter(StrategyResults::isCaught)
        .isPresent();
  }

  private SeedCounts correct() {
    return targeted.patrols().stream()
        .map(ControlRunResult::counts)
        .reduce(ordinary.correct(), SeedCounts::plus);
  }

  private void table(Rows rows) {
    if (flaws().isEmpty()) {
      return;
    }
    MetricTable<Flaw> table =
        new MetricTable<>(flaws()).column("default", flaw -> seeds(byDefault(), flaw));
    if (ordinary.judgesByHistory()) {
      List<StrategyResults> byHistory =
          ordinary.tallies().stream().map(DefaultCampaignResults::byHistory).toList();
      table.column("no invariants", flaw -> seeds(byHistory, flaw));
    }
    for (Search search : targeted.plan().searches()) {
      table.column("targeted, " + search, flaw -> seeds(targeted.of(search), flaw));
    }
    table.write(rows, ink, "median seeds to find", Flaw::id);
  }

  private static String seeds(List<StrategyResults> tallies, Flaw flaw) {
    return tallies.stream()
        .filter(tally -> tally.flaw().equals(flaw) && !tally.hunts().isEmpty())
        .findFirst()
        .map(tally ->
            tally.isCaught()
                ? NumberFormats.count(tally.seedsAt(0.5))
                : "missed in "
                    + (tally.hunts().size() - tally.caught())
                    + " of "
                    + tally.hunts().size())
        .orElse(MetricTable.NONE);
  }

  private void remarks(Rows rows) {
    List<SeedRun> alarms =
        Stream.concat(
                ordinary.alarms().stream(),
                targeted.patrols().stream()
                    .flatMap(patrol -> patrol.alarms().stream())
                    .map(FailureGroup::smallest))
            .toList();
    rows.sentences(
        "false alarm",
        AbbreviatedLists.lines(
            alarms,
            SHOWN_ALARMS,
            run ->
                "seed "
                    + run.seed()
                    + ": "
                    + FailureSummary.answer(run.violation().orElseThrow(), NodeNames.NONE)));
    if (ordinary.judgesByHistory()) {
      rows.row(
          "no invariants",
          ordinary.foundByHistory(ordinary.plan().campaigns())
              + " of "
              + NumberFormats.count(ordinary.tallies().size(), "bug")
              + " found reliably within "
              + NumberFormats.count(ordinary.plan().historySeeds(), "seed")
              + "; this does not affect the verdict");
    }
    if (correct().undecided() > 0) {
      rows.row(
          "undecided",
          NumberFormats.count(correct().undecided(), "seed") + " of the correct protocol");
    }
    if (targeted.patrols().stream().anyMatch(patrol -> patrol.counts().passed() == 0)) {
      rows.row("warning", "in one campaign, no seed of the correct protocol passed");
    }
    if (targeted.plan().usesTuningSeeds()) {
      rows.row("note", "some of these seeds were used for tuning, so the figures are optimistic");
    }
  }
}
