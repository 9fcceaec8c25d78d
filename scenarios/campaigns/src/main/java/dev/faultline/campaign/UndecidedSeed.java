package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.simulation.FailureAfterRefusal;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A seed that is undecided, and why.
 *
 * @param mayHideBug whether it has failed, so that its campaign cannot pass
 */
public record UndecidedSeed(long seed, String reason, boolean mayHideBug) {
  private static final int MAX_REASONS = 3;

  /** Prefers a limit that ended the run, because that also explains why a check gave up. */
  public static UndecidedSeed of(SeedRun run) {
    Optional<FailureAfterRefusal> refused = run.result().notes().failureAfterRefusal();
    if (refused.isPresent()) {
      return new UndecidedSeed(run.seed(), refused.get().describe(), true);
    }
    Stream<String> limits =
        run.result().undecided().stream().filter(why -> !why.equals(RunResult.NOTHING_SUCCEEDED));
    Stream<String> checks =
        run.result().checks().stream()
            .filter(SeedRun::gaveUp)
            .map(check -> check.why().orElse(check.name()));
    return new UndecidedSeed(
        run.seed(), Stream.concat(limits, checks).findFirst().orElseThrow(), false);
  }

  /** Adds this seed to a short list that has the first seed of each reason. */
  void addTo(List<UndecidedSeed> examples) {
    if ((mayHideBug || examples.size() < MAX_REASONS)
        && examples.stream().noneMatch(other -> other.reason.equals(reason))) {
      examples.add(this);
    }
  }

  public String describe() {
    return "seed " + seed + " is undecided: " + reason;
  }
}
