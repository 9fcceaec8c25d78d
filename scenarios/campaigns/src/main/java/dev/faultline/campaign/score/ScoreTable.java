package dev.faultline.campaign.score;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.search.Search;
import dev.faultline.simulation.Flaw;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Formats the results of the {@code score} command as Markdown tables. */
public final class ScoreTable {
  private final Score score;
  private final ScorePlan plan;
  private final MarkdownBuilder text = new MarkdownBuilder();

  private ScoreTable(Score score) {
    this.score = score;
    this.plan = score.plan();
  }

  /**
   * Returns the score as Markdown tables.
   *
   * @param first what {@code fuzz} finds with default settings
   * @param score the results under the special conditions that each flaw needs
   * @param version of this program
   * @param command the command that reproduces the tables
   * @param machine that wall times were measured on
   */
  public static String of(
      DefaultScore first, Score score, String version, String command, String machine) {
    return of(DefaultFuzzScoreTable.of(first), score, version, command, machine);
  }

  private static String of(
      String first, Score score, String version, String command, String machine) {
    ScoreTable table = new ScoreTable(score);
    table.head(version, command, machine);
    table.text.append(first);
    table.flaws();
    table.strategies();
    table.baseline();
    return table.text.toString();
  }

  private void head(String version, String command, String machine) {
    text.paragraph("# How soon the bugs of " + plan.protocol() + " are found");
    text.line(
        String.format(
            Locale.ROOT,
            "Faultline %s; %s. Each campaign runs seeds until one fails, at most %d; base seed %d.",
            version,
            machine,
            plan.seeds(),
            plan.baseSeed()));
    if (plan.usesTuningSeeds()) {
      text.line("Some of these seeds were used for tuning, so the figures are optimistic.");
    }
    text.paragraph("", "    " + command);
  }

  private void flaws() {
    Search search = plan.searches().get(0);
    if (score.tallies().isEmpty()) {
      return;
    }
    text.paragraph("## Under special conditions, searched by `" + search + "`");
    text.line(
        String.format(
            Locale.ROOT, "Seeds until the first failure in %d campaigns.", plan.campaigns()));
    text.paragraph(
        "*Time* is the median of a campaign. Each failure of the check that found the flaw most",
        "often is shrunk for at most a minute; *shrink* is the median time, *steps* those",
        "that then have to happen, median and most: timers, requests, faults, needed messages.");
    text.row(
        "flaw", "median", "half of them", "most", "missed", "time", "shrink", "steps", "found by");
    text.row("---", "--:", "--:", "--:", "--:", "--:", "--:", "--:", "---");
    score.of(search).forEach(this::flaw);
    text.line("");
    score.of(search).forEach(tally -> profileNote(tally.flaw()));
    text.line("");
  }

  private void flaw(StrategyResults tally) {
    int missed = tally.hunts().size() - tally.caught();
    text.row(
        tally.flaw().id(),
        seeds(tally.seedsAt(0.5)),
        seeds(tally.seedsAt(0.25)) + " to " + seeds(tally.seedsAt(0.75)),
        seeds(tally.seedsAt(1)),
        missed == 0 ? "" : Integer.toString(missed),
        time(tally.medianNanos()),
        score
            .medianShrunk(tally.flaw(), Comparator.comparingLong(ShrunkFailureSize::wallNanos))
            .map(shrunk -> time(shrunk.wallNanos()))
            .orElse(""),
        steps(tally.flaw()),
        tally.foundBy());
  }

  private void profileNote(Flaw flaw) {
    plan.bases()
        .profile(flaw)
        .ifPresent(profile ->
            text.line(
                "- "
                    + flaw.id()
                    + " is drawn from the section `fuzz` of `"
                    + profile.name()
                    + "`."));
  }

  private String steps(Flaw flaw) {
    int most =
        score.shrunk().getOrDefault(flaw.id(), List.of()).stream()
            .mapToInt(ShrunkFailureSize::steps)
            .max()
            .orElse(0);
    return score
        .medianShrunk(flaw, Comparator.comparingInt(ShrunkFailureSize::steps))
        .map(shrunk -> shrunk.steps() + ", " + most)
        .orElse("");
  }

  private String seeds(int count) {
    return count > plan.seeds() ? "> " + plan.seeds() : Integer.toString(count);
  }

  private static String time(long nanos) {
    return nanos < 10_000_000_000L
        ? String.format(Locale.ROOT, "%d ms", nanos / 1_000_000)
        : String.format(Locale.ROOT, "%d s", nanos / 1_000_000_000);
  }

  private void strategies() {
    List<Search> others =
        plan.searches().stream().filter(search -> search != Search.RANDOM).toList();
    if (others.isEmpty() || score.of(Search.RANDOM).isEmpty()) {
      return;
    }
    text.paragraph("## Strategies");
    text.paragraph(
        "Median seeds, and how many times as many seeds `random` needs on average, with the 95 %",
        "confidence interval. Above 1 the strategy is better than `random`, below 1 worse; bold",
        "where the difference is significant.");
    text.row(
        Stream.concat(Stream.of("flaw", "random"), others.stream().flatMap(ScoreTable::headings)));
    text.row(Stream.generate(() -> "--:").limit(2 + 2L * others.size()));
    score.of(Search.RANDOM).forEach(tally -> compared(tally, others));
    text.row(
        Stream.concat(
            Stream.of("all", ""),
            others.stream()
                .flatMap(search ->
                    Stream.of("", score.overall(search).map(ScoreTable::formatRatio).orElse("")))));
    text.paragraph("", best());
  }

  private static Stream<String> headings(Search search) {
    return Stream.of(search.toString(), "against random");
  }

  private void compared(StrategyResults random, List<Search> others) {
    List<String> cells = new ArrayList<>();
    cells.add(random.flaw().id());
    cells.add(seeds(random.seedsAt(0.5)));
    for (Search other : others) {
      StrategyResults tally =
          score.of(other).stream()
              .filter(each -> each.flaw().equals(random.flaw()))
              .findFirst()
              .orElseThrow();
      cells.add(seeds(tally.seedsAt(0.5)));
      cells.add(score.ratio(tally).map(ScoreTable::formatRatio).orElse(""));
    }
    text.row(cells.stream());
  }

  private static String formatRatio(Ratio ratio) {
    if (!ratio.hasInterval()) {
      return String.format(Locale.ROOT, "%.2f", ratio.value());
    }
    String formatRatio =
        String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", ratio.value(), ratio.low(), ratio.high());
    return ratio.isBetter() || ratio.isWorse() ? "**" + formatRatio + "**" : formatRatio;
  }

  /** Names the strategy that beats random search by the most, if any does so significantly. */
  private String best() {
    return plan.searches().stream()
        .filter(search -> score.overall(search).map(Ratio::isBetter).orElse(false))
        .max(Comparator.comparingDouble(search -> score.overall(search).orElseThrow().value()))
        .map(search -> "Over all flaws `" + search + "` needs the fewest seeds.")
        .orElse("Over all flaws no strategy is significantly better than `random`.");
  }

  private void baseline() {
    if (score.patrols().isEmpty()) {
      return;
    }
    text.paragraph("## The correct protocol");
    text.row(
        "strategy", "drawn", "seeds", "false alarms", "undecided", "idle", "events/s, one thread");
    text.row("---", "---", "--:", "--:", "--:", "--:", "--:");
    for (Search search : plan.searches()) {
      baseline(search, "freely", patrol -> patrol.profile().isEmpty());
      baseline(search, "around flaws", patrol -> patrol.profile().isPresent());
    }
    text.line("");
    text.line("Idle: no operation succeeded before the recovery, so little was tried.");
    if (!plan.profiles().isEmpty()) {
      text.line(
          String.format(
              Locale.ROOT,
              "Around flaws: %d seeds under the conditions of each flaw that is drawn from a"
                  + " section `fuzz`.",
              plan.seedsOfProfile()));
    }
    for (ControlRunResult patrol : score.patrols()) {
      patrol.alarms().forEach(alarm -> text.line("- " + alarm(patrol, alarm)));
    }
  }

  private void baseline(Search search, String drawn, Predicate<ControlRunResult> wanted) {
    score.patrols().stream()
        .filter(patrol -> patrol.search() == search)
        .filter(wanted)
        .reduce(ControlRunResult::and)
        .ifPresent(all -> baseline(all, drawn));
  }

  private void baseline(ControlRunResult patrol, String drawn) {
    SeedCounts counts = patrol.counts();
    long eventsPerSecond = patrol.events() * 1000 / Math.max(1, patrol.wallNanos() / 1_000_000);
    text.row(
        patrol.search().toString(),
        drawn,
        Long.toString(counts.total()),
        Long.toString(counts.failed()),
        Long.toString(counts.undecided()),
        Long.toString(counts.idle()),
        String.format(Locale.ROOT, "%,d", eventsPerSecond));
  }

  private static String alarm(ControlRunResult patrol, FailureGroup alarm) {
    return String.format(
        Locale.ROOT,
        "false alarm under %s%s in %d seeds, such as %d: %s: %s",
        patrol.search(),
        patrol.profile().map(profile -> " around " + profile).orElse(""),
        alarm.count(),
        alarm.seeds().get(0),
        alarm.shape().check(),
        alarm.shape().text());
  }
}
