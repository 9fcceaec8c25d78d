package dev.faultline.campaign.score;

import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.Locale;
import java.util.OptionalLong;

/** Formats as Markdown how quickly {@code fuzz} with default settings finds each flaw. */
final class DefaultFuzzScoreTable {
  private final DefaultScore score;
  private final DefaultPlan plan;
  private final MarkdownBuilder text = new MarkdownBuilder();

  private DefaultFuzzScoreTable(DefaultScore score) {
    this.score = score;
    this.plan = score.plan();
  }

  static String of(DefaultScore score) {
    DefaultFuzzScoreTable table = new DefaultFuzzScoreTable(score);
    table.text.paragraph("## In the default campaign");
    if (!score.tallies().isEmpty()) {
      table.head();
      table.flaws();
    }
    table.correct();
    if (score.judgesByHistory()) {
      table.byHistory();
    }
    return table.text.toString();
  }

  private void head() {
    text.paragraph(
        "What `fuzz` finds when it starts from an ordinary scenario with the flaw switched on:");
    text.paragraph(
        "    ./faultline fuzz "
            + plan.ordinary().name()
            + " --set system.flaw="
            + plan.flaws().getFirst().id());
    text.paragraph(
        "**"
            + score.found()
            + " of "
            + score.tallies().size()
            + " flaws are found in each of "
            + plan.campaigns()
            + " campaigns within "
            + plan.seeds()
            + " seeds, half of the flaws within "
            + seeds(score.medianSeeds())
            + ".**");
    score
        .medianCpuNanos()
        .ifPresent(nanos ->
            text.paragraph(
                "Half of the flaws are found within "
                    + seconds(nanos)
                    + " of one thread's CPU time, in a warm JVM."));
  }

  private void flaws() {
    text.paragraph(
        "*Matters*: the share of seeds in which the flawed rule decides otherwise than the",
        "correct one, or acts. *Caught*: the share that fails in a sample of those runs. Then seeds",
        "until the first failure. *CPU*: the median CPU time to generate and run these seeds, without",
        "garbage collection and JIT compilation. All seeds are generated; none runs the scenario as",
        "written. Of two middle values, a median is the lower.",
        "A dash under *matters* means that every seed counts, as it does if the protocol cannot tell.");
    text.row("flaw", "matters", "caught", "median", "least", "most", "missed", "CPU", "found by");
    text.row("---", "--:", "--:", "--:", "--:", "--:", "--:", "--:", "---");
    score.tallies().forEach(this::flaw);
    text.line("");
    plan.flaws().forEach(flaw -> text.line("- " + flaw.id() + ": " + flaw.about()));
    text.line("");
  }

  private void flaw(DefaultCampaignResults flaw) {
    StrategyResults hunts = flaw.hunts();
    OptionalLong cpu = flaw.cpuNanos();
    double matters = flaw.differs(score.correct().total());
    text.row(
        flaw.flaw().id(),
        matters == 1 ? "-" : shareCell(matters),
        shareCell(flaw.fails()),
        seeds(hunts.seedsAt(0.5)),
        seeds(hunts.seedsAt(0)),
        seeds(hunts.seedsAt(1)),
        missed(hunts),
        cpu.isPresent() ? seconds(cpu.getAsLong()) : "",
        hunts.foundBy());
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }

  private static String shareCell(double share) {
    return NumberFormats.percent(share, Rounding.decimals(share > 0 && share < 0.1 ? 1 : 0));
  }

  private String seeds(int count) {
    return seeds(count, plan.seeds());
  }

  private static String seeds(int count, int limit) {
    return count > limit ? "> " + limit : Integer.toString(count);
  }

  private void byHistory() {
    int limit = plan.historySeeds();
    text.paragraph("## With no invariants");
    text.paragraph(
        "**Without the protocol's invariants, "
            + score.foundByHistory(plan.campaigns())
            + " of "
            + score.tallies().size()
            + " flaws are found in each of these campaigns within "
            + limit
            + " seeds, and "
            + score.foundByHistory(1)
            + " in at least one.**");
    text.row("flaw", "median", "least", "most", "missed", "found by");
    text.row("---", "--:", "--:", "--:", "--:", "---");
    for (DefaultCampaignResults tally : score.tallies()) {
      StrategyResults hunts = tally.byHistory();
      text.row(
          tally.flaw().id(),
          seeds(hunts.seedsAt(0.5), limit),
          seeds(hunts.seedsAt(0), limit),
          seeds(hunts.seedsAt(1), limit),
          missed(hunts),
          hunts.foundBy());
    }
    text.line("");
  }

  private static String missed(StrategyResults hunts) {
    return hunts.isCaught() ? "" : Integer.toString(hunts.hunts().size() - hunts.caught());
  }

  private void correct() {
    SeedCounts counts = score.correct();
    text.line(
        String.format(
            Locale.ROOT,
            "The correct protocol: %d seeds, %d false alarms, %d undecided, %d idle.",
            counts.total(),
            counts.failed(),
            counts.undecided(),
            counts.idle()));
    for (SeedRun alarm : score.alarms()) {
      String message = alarm.violation().orElseThrow().message();
      text.line("- false alarm in seed " + alarm.seed() + ": " + message);
    }
    text.line("");
  }
}
