package dev.faultline.campaign;

import dev.faultline.check.Verdict;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The overall verdict of a campaign.
 *
 * @param verdict pass, violation or undecided; a pass requires that every check evaluated something
 *     in at least one seed
 * @param doubts the reasons why the campaign cannot pass, one sentence each; they are also listed
 *     after a violation
 */
public record CampaignVerdict(Verdict verdict, List<String> doubts) {
  public CampaignVerdict {
    doubts = List.copyOf(doubts);
  }

  /** Computes the verdict over all seeds, of which {@code maxUndecided} may be undecided. */
  public static CampaignVerdict of(CampaignResult result, Share maxUndecided) {
    return of(result, doubts(result.counts(), result.coverage(), result.undecided(), maxUndecided));
  }

  /** Like {@link #of}, for a campaign in which a run before the seeds supplies the evidence. */
  public static CampaignVerdict withoutCoverage(CampaignResult result, Share maxUndecided) {
    return of(
        result,
        tooManyUndecided(result.counts(), result.undecided(), maxUndecided).stream().toList());
  }

  private static CampaignVerdict of(CampaignResult result, List<String> ofSeeds) {
    List<String> doubts = new ArrayList<>();
    checkEnd(result.end(), doubts);
    doubts.addAll(ofSeeds);
    boolean broken = !result.groups().isEmpty() || result.end() instanceof CampaignEnd.Stuck;
    Verdict verdict =
        broken ? Verdict.VIOLATION : doubts.isEmpty() ? Verdict.PASS : Verdict.UNDECIDED;
    return new CampaignVerdict(verdict, doubts);
  }

  /** Returns the reasons why these seeds do not amount to a pass, one sentence each. */
  public static List<String> doubts(
      SeedCounts counts, Coverage coverage, List<UndecidedSeed> undecided, Share maxUndecided) {
    if (counts.total() == 0) {
      return List.of("no seed ran to completion");
    }
    List<String> doubts = new ArrayList<>();
    tooManyUndecided(counts, undecided, maxUndecided).ifPresent(doubts::add);
    if (doubts.isEmpty() && counts.passed() + counts.failed() == 0) {
      doubts.add(
          counts.undecided() == 0
              ? "no operation succeeded in any seed"
              : "no seed was decided" + example(undecided));
    }
    if (doubts.isEmpty() && counts.idle() * 2 > counts.total()) {
      doubts.add(
          "no operation succeeded in "
              + counts.idle()
              + " of "
              + counts.total()
              + " seeds; make the timeout longer, or the faults milder");
    }
    checkCoverage(coverage, doubts);
    return doubts;
  }

  /** Returns a copy whose verdict is a violation, for a failure in the regression corpus. */
  public CampaignVerdict broken() {
    return new CampaignVerdict(Verdict.VIOLATION, doubts);
  }

  /** Returns a copy with one more reason why the campaign cannot pass. A pass becomes undecided. */
  public CampaignVerdict doubting(String doubt) {
    List<String> more = new ArrayList<>(doubts);
    more.add(doubt);
    return new CampaignVerdict(verdict == Verdict.PASS ? Verdict.UNDECIDED : verdict, more);
  }

  private static void checkEnd(CampaignEnd end, List<String> doubts) {
    switch (end) {
      case CampaignEnd.Interrupted interrupted -> doubts.add("the campaign was interrupted");
      case CampaignEnd.Broke broke -> doubts.add("the campaign aborted at seed " + broke.seed());
      case CampaignEnd.CannotWrite trouble ->
          doubts.add("the campaign ended because the files of a failure could not be written");
      case CampaignEnd.AllSeeds all -> {}
      case CampaignEnd.TimeUp up -> {}
      case CampaignEnd.EnoughFailures enough -> {}
      case CampaignEnd.Stuck stuck -> {}
    }
  }

  private static Optional<String> tooManyUndecided(
      SeedCounts counts, List<UndecidedSeed> undecided, Share maxUndecided) {
    Optional<UndecidedSeed> failed =
        undecided.stream().filter(UndecidedSeed::mayHideBug).findFirst();
    if (failed.isPresent()) {
      return failed.map(UndecidedSeed::describe);
    }
    return UndecidedShare.exceeds(counts, maxUndecided)
        ? Optional.of(
            counts.undecided()
                + " of "
                + counts.total()
                + " seeds are undecided; at most "
                + maxUndecided
                + " may be undecided"
                + example(undecided))
        : Optional.empty();
  }

  private static String example(List<UndecidedSeed> undecided) {
    return undecided.stream()
        .findFirst()
        .map(first -> " (seed " + first.seed() + ": " + first.reason() + ")")
        .orElse("");
  }

  private static void checkCoverage(Coverage coverage, List<String> doubts) {
    coverage.checksNeverMade().forEach(check -> doubts.add(check + " was never evaluated"));
    coverage
        .signsNeverSeen(true)
        .forEach(sign ->
            doubts.add(
                (sign.contains(" ") ? "'" + sign + "'" : sign)
                    + " is required to happen in some seed, but never happened"));
  }
}
