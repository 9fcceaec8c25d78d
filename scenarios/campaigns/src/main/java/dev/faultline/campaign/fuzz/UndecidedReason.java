package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.simulation.RunResult;
import java.util.stream.Stream;

/** Says why a seed is undecided. */
final class UndecidedReason {
  private UndecidedReason() {}

  /** Prefers a limit that ended the run, because that also explains why a check gave up. */
  static String of(SeedRun run) {
    Stream<String> limits =
        run.result().undecided().stream().filter(why -> !why.equals(RunResult.NOTHING_SUCCEEDED));
    Stream<String> checks =
        run.result().checks().stream()
            .filter(SeedRun::gaveUp)
            .map(check -> check.why().orElse(check.name()));
    return Stream.concat(limits, checks).findFirst().orElseThrow();
  }
}
