package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.stream.Stream;

/** A seed that is undecided, and why. */
public record UndecidedSeed(long seed, String reason) {
  private static final int MAX_REASONS = 3;

  /** Prefers a limit that ended the run, because that also explains why a check gave up. */
  public static UndecidedSeed of(SeedRun run) {
    Stream<String> limits =
        run.result().undecided().stream().filter(why -> !why.equals(RunResult.NOTHING_SUCCEEDED));
    Stream<String> checks =
        run.result().checks().stream()
            .filter(SeedRun::gaveUp)
            .map(check -> check.why().orElse(check.name()));
    return new UndecidedSeed(run.seed(), Stream.concat(limits, checks).findFirst().orElseThrow());
  }

  /** Adds this seed to a short list that has the first seed of each reason. */
  void addTo(List<UndecidedSeed> examples) {
    if (examples.size() < MAX_REASONS
        && examples.stream().noneMatch(other -> other.reason.equals(reason))) {
      examples.add(this);
    }
  }

  public String describe() {
    return "seed " + seed + " is undecided: " + reason;
  }
}
