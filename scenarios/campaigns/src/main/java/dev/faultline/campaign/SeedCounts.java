package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedOutcome;
import org.apiguardian.api.API;

/** The number of seeds with each outcome. */
@API(status = API.Status.STABLE)
public record SeedCounts(long passed, long failed, long undecided, long idle) {
  /** All counts are zero. */
  public static final SeedCounts NONE = new SeedCounts(0, 0, 0, 0);

  /** Returns the number of all seeds. */
  public long total() {
    return passed + failed + undecided + idle;
  }

  /** Returns the sum of these counts and the other ones, outcome by outcome. */
  public SeedCounts plus(SeedCounts other) {
    return new SeedCounts(
        passed + other.passed,
        failed + other.failed,
        undecided + other.undecided,
        idle + other.idle);
  }

  /** Returns a copy that counts one more seed with this outcome. */
  public SeedCounts plus(SeedOutcome outcome) {
    return switch (outcome) {
      case PASSED -> new SeedCounts(passed + 1, failed, undecided, idle);
      case FAILED -> new SeedCounts(passed, failed + 1, undecided, idle);
      case UNDECIDED -> new SeedCounts(passed, failed, undecided + 1, idle);
      case IDLE -> new SeedCounts(passed, failed, undecided, idle + 1);
    };
  }
}
