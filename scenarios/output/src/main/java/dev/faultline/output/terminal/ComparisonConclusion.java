package dev.faultline.output.terminal;

import dev.faultline.check.Verdict;
import dev.faultline.comparison.Lead;
import dev.faultline.comparison.RankedFigure;
import dev.faultline.comparison.RankedFigure.Sample;
import dev.faultline.comparison.Side;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.execution.CompletedRun;
import dev.faultline.history.FaultObservations;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Says in one sentence what a comparison shows. It claims no more than one seed can. */
public final class ComparisonConclusion {
  private static final String ONE_SEED = " (one seed)";

  private ComparisonConclusion() {}

  /** Returns the word that a sweep has for the same exit code. */
  static String verdict(List<Side> sides, int planned, TerminalStyle ink) {
    List<CompletedRun> runs = sides.stream().map(Side::run).toList();
    if (runs.stream().anyMatch(run -> isUnexpected(run, Verdict.VIOLATION))) {
      return ink.bad("VIOLATION");
    }
    if (runs.stream().anyMatch(run -> isUnexpected(run, Verdict.PASS) || !run.errors().isEmpty())) {
      return ink.bad("FAILED");
    }
    if (sides.size() < planned) {
      return ink.doubtful("UNFINISHED");
    }
    return runs.stream().allMatch(CompletedRun::asExpected)
        ? ink.good("DONE")
        : ink.doubtful("UNDECIDED");
  }

  private static boolean isUnexpected(CompletedRun run, Verdict verdict) {
    return run.result().verdict() == verdict && !run.meetsExpectation();
  }

  /** Returns the sentence, for the runs that have ended of so many planned. */
  public static String of(List<Side> sides, int planned) {
    return violation(sides, side -> isUnexpected(side.run(), Verdict.VIOLATION), "")
        .or(() -> failure(sides))
        .or(() ->
            sides.size() < planned
                ? Optional.of("Interrupted after " + sides.size() + " of " + planned + " runs")
                : Optional.empty())
        .or(() ->
            about(
                sides,
                side -> side.run().result().verdict() == Verdict.UNDECIDED,
                "is undecided",
                "are undecided"))
        .or(() ->
            violation(
                sides, side -> side.run().result().verdict() == Verdict.VIOLATION, ", as expected"))
        .orElseGet(() -> ranking(sides));
  }

  /** Returns a run's name as the subject of a sentence. */
  static String name(Side side) {
    return side.name().startsWith("with ") ? side.name().substring("with ".length()) : side.name();
  }

  private static Optional<String> violation(List<Side> sides, Predicate<Side> has, String remark) {
    List<List<String>> checks =
        sides.stream()
            .filter(has)
            .map(side -> ComparisonSummary.violatedChecks(side.run()))
            .toList();
    List<String> common =
        checks.stream()
            .flatMap(List::stream)
            .distinct()
            .filter(check -> checks.stream().allMatch(ofRun -> ofRun.contains(check)))
            .toList();
    String what = (common.isEmpty() ? "a check" : Lead.names(common)) + remark + ONE_SEED;
    return about(sides, has, "violates " + what, "violate " + what);
  }

  private static Optional<String> failure(List<Side> sides) {
    return about(
            sides,
            side -> isUnexpected(side.run(), Verdict.PASS),
            "passes, but is expected not to",
            "pass, but are expected not to")
        .or(() ->
            about(sides, side -> !side.run().errors().isEmpty(), "has an error", "have errors"));
  }

  /** Says something of the runs that it is true of, if there are any. */
  private static Optional<String> about(
      List<Side> sides, Predicate<Side> isTrue, String singular, String plural) {
    List<String> names = sides.stream().filter(isTrue).map(ComparisonConclusion::name).toList();
    if (names.size() < 2) {
      return names.stream().findFirst().map(name -> name + " " + singular);
    }
    return Optional.of(
        (names.size() == sides.size() ? "All runs" : Lead.names(names)) + " " + plural);
  }

  private static String ranking(List<Side> sides) {
    if (sides.stream().anyMatch(Side::doesDifferentWork)) {
      return "No winner, because the runs do different work";
    }
    if (sides.stream().anyMatch(side -> samples(side).isEmpty())) {
      return "One seed does not rank them: their figures may vary from seed to seed";
    }
    if (sides.stream().allMatch(side -> side.measures().latency().isEmpty())) {
      return "No operation succeeded in any run";
    }
    return Lead.among(sides, ComparisonConclusion::samples)
        .map(lead ->
            luckOfLeader(lead)
                .orElseGet(() -> describe(lead) + ONE_SEED + drawback(lead.ahead(), sides)))
        .orElseGet(() ->
            "No clear winner"
                + Lead.noWinnerDetail(sides, ComparisonConclusion::samples)
                + ONE_SEED
                + (sides.stream().anyMatch(ComparisonConclusion::hasProblems)
                    ? "; unchecked problems"
                    : ""));
  }

  /** The seed decides who leads, and so whether a fault on a named node hits the leader. */
  private static Optional<String> luckOfLeader(Lead<Side> lead) {
    if (lead.figure() == RankedFigure.P50
        || lead.ahead().stream().anyMatch(side -> side.run().result().leaders().isEmpty())) {
      return Optional.empty();
    }
    long hitsAhead =
        lead.ahead().stream().mapToLong(ComparisonConclusion::leaderHits).max().orElseThrow();
    List<String> unlucky =
        lead.behind().stream()
            .filter(side -> leaderHits(side) > hitsAhead && isWithinBudget(side))
            .map(ComparisonConclusion::name)
            .toList();
    return unlucky.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "No winner, because "
                + (hitsAhead == 0
                    ? "a fault hit the leader only in "
                    : "faults hit the leader more often in ")
                + Lead.names(unlucky));
  }

  private static long leaderHits(Side side) {
    RunResult result = side.run().result();
    return result.faults().stream()
        .filter(fault -> fault.skipped().isEmpty() && !fault.isOrder())
        .filter(fault -> LeaderChanges.hitsLeader(fault, result.leaders()))
        .count();
  }

  private static boolean isWithinBudget(Side side) {
    return side.run().diagnosticsBesideProblems().all().stream()
        .noneMatch(CommonDiagnostics.BEYOND_BUDGET::matches);
  }

  private static String describe(Lead<Side> lead) {
    boolean isOutageAgainstNone =
        lead.figure() == RankedFigure.AVAILABILITY
            && lead.coversAll()
            && lead.ahead().stream()
                .map(Side::measures)
                .allMatch(ahead -> ahead.longestOutage() == 0 && ahead.availability().share() == 1)
            && lead.behind().stream().allMatch(side -> side.measures().longestOutage() > 0);
    return isOutageAgainstNone
        ? "Only "
            + Lead.names(lead.ahead().stream().map(ComparisonConclusion::name).toList())
            + " kept serving without an outage"
        : lead.describe(ComparisonConclusion::name);
  }

  /** A system that is fast because it loses writes must not be named without that loss. */
  private static String drawback(List<Side> named, List<Side> all) {
    for (Side side : named) {
      String prefix = named.size() == 1 ? ", but " : "; " + name(side) + ": ";
      Optional<String> loss =
          OperationSummaryPrinter.dataLoss(side.run().result())
              .filter(any -> all.stream().anyMatch(other -> writesLost(other) < writesLost(side)));
      if (loss.isPresent()) {
        return prefix + loss.get();
      }
      for (UncheckedProblem problem : side.run().uncheckedProblems().all()) {
        if (!all.stream().allMatch(other -> has(other, problem.kind()))) {
          return prefix + problem.summary();
        }
      }
    }
    return !named.isEmpty() && all.stream().allMatch(side -> writesLost(side) > 0)
        ? "; all lose acknowledged writes"
        : "";
  }

  private static long writesLost(Side side) {
    return side.run()
        .result()
        .readings()
        .symptoms()
        .writesLost()
        .map(FaultObservations.Counts::total)
        .orElse(0L);
  }

  private static boolean hasProblems(Side side) {
    return !side.run().uncheckedProblems().isEmpty()
        || OperationSummaryPrinter.dataLoss(side.run().result()).isPresent();
  }

  private static boolean has(Side side, String kind) {
    return side.run().uncheckedProblems().all().stream()
        .anyMatch(problem -> problem.kind().equals(kind));
  }

  private static List<Sample> samples(Side side) {
    Availability availability = side.measures().availability();
    Optional<Latency> latency = side.measures().latency();
    return availability.due() == 0
        ? List.of()
        : List.of(
            Sample.of(
                side.run().scenario(),
                availability.due(),
                availability.succeeded(),
                latency.map(each -> (double) each.p50()).orElse(Double.POSITIVE_INFINITY),
                latency.map(each -> (double) each.p99()).orElse(Double.POSITIVE_INFINITY),
                // Unlike a sweep, a comparison has whole runs, in which luckOfLeader looks.
                /* mayBeUnlucky= */ false));
  }
}
