package dev.faultline.campaign;

import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The result of a range of a campaign's seeds. It is plain data without scenarios or runs, because
 * the merge can derive those from the seeds. Its size is bounded.
 *
 * @param seeds the whole range; the counted seeds are its first ones
 * @param abort the seed that ended the range early, by a hang or an error
 * @param failures one entry for each exact signature, up to a limit, in the order of their first
 *     seeds
 * @param sample the candidates for the determinism check
 * @param undecided the first undecided seed for each of a few reasons
 * @param faults how many faults of each kind were injected
 */
public record SeedRangeResult(
    Seeds seeds,
    End end,
    Optional<Abort> abort,
    SeedCounts counts,
    Coverage coverage,
    List<FailedSeeds> failures,
    List<SeedFingerprint> sample,
    long events,
    long simulatedNanos,
    long clientBusy,
    long wallNanos,
    long recoveryNanos,
    List<Integer> coveredBlocks,
    List<UndecidedSeed> undecided,
    SortedMap<String, Long> faults) {

  /** Why a range ended. */
  public enum End {
    COMPLETE,
    TIME_UP,
    /** The campaign has reached a limit on failures, so the other seeds are not needed. */
    ENOUGH_FAILURES,
    /** The seeds are left out because they cannot be run to their end, and later ranges count. */
    LEFT_OUT,
    /** The range is still running, or its process was interrupted or killed. */
    UNFINISHED,
    HUNG,
    OUT_OF_MEMORY,
    ERROR
  }

  /**
   * A seed that could not be run to its end.
   *
   * @param message says what happened and names the seed
   * @param what the message without the seed, such as {@code ran out of memory}; empty for a hang
   */
  public record Abort(long seed, String message, Optional<HangSite> hang, Optional<String> what) {

    public static Abort of(long seed, String what) {
      return new Abort(seed, "seed " + seed + " " + what, Optional.empty(), Optional.of(what));
    }

    public static Abort ofHang(long seed, String message, HangSite site) {
      return new Abort(seed, message, Optional.of(site), Optional.empty());
    }
  }

  /** A {@link Hang} without its scenario. */
  public record HangSite(
      Hang.Code code, Hang.Cause cause, long event, long timeNanos, String stack) {
    public static HangSite of(Hang hang) {
      return new HangSite(
          hang.code(), hang.cause(), hang.event(), hang.time().toNanos(), hang.stack());
    }

    public Hang in(Scenario scenario) {
      return new Hang(scenario, code, cause, event, Duration.ofNanos(timeNanos), stack);
    }
  }

  /** Rejects a result that contradicts itself, such as one read from a damaged file. */
  public SeedRangeResult {
    failures = List.copyOf(failures);
    sample = List.copyOf(sample);
    boolean isAborted = end == End.HUNG || end == End.OUT_OF_MEMORY || end == End.ERROR;
    if (counts.total() > seeds.count()
        || (end == End.COMPLETE && counts.total() < seeds.count())
        || counts.failed() != failures.stream().mapToLong(FailedSeeds::count).sum()
        || abort.isPresent() != isAborted
        || abort.flatMap(Abort::hang).isPresent() != (end == End.HUNG)) {
      throw new IllegalArgumentException(
          "the seed counts, failures and end state of a range are inconsistent");
    }
  }

  /** Returns the result of a range before its first seed has run. */
  public static SeedRangeResult unstarted(Seeds seeds) {
    return empty(seeds, End.UNFINISHED, Optional.empty());
  }

  /** Returns the result of a range that ended before any of its seeds was counted. */
  public static SeedRangeResult empty(Seeds seeds, End end, Optional<Abort> abort) {
    Coverage none = new CoverageAccumulator(List.of()).coverage();
    return new SeedRangeResult(
        seeds,
        end,
        abort,
        SeedCounts.NONE,
        none,
        List.of(),
        List.of(),
        0,
        0,
        0,
        0,
        0,
        List.of(),
        List.of(),
        Collections.emptySortedMap());
  }

  /** Returns a copy with another end and another wall-clock time. */
  public SeedRangeResult endedAs(End other, long nanos) {
    return new SeedRangeResult(
        seeds,
        other,
        abort,
        counts,
        coverage,
        failures,
        sample,
        events,
        simulatedNanos,
        clientBusy,
        nanos,
        recoveryNanos,
        coveredBlocks,
        undecided,
        faults);
  }
}
