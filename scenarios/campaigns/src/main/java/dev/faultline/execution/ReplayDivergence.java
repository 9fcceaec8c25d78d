package dev.faultline.execution;

import dev.faultline.check.Violation;
import java.util.List;
import java.util.Optional;

/**
 * The interval of virtual time in which a repeated run first differed from the original. The same
 * scenario and seed must give the same run, so a divergence means that the system under test is
 * nondeterministic.
 *
 * @param same the last checkpoint at which both runs were equal
 * @param different a checkpoint of the original run by which they differed
 */
public record ReplayDivergence(Checkpoint same, Checkpoint different) {
  /**
   * Compares two runs of one scenario, and returns where they first differ.
   *
   * @param again the repeated run, which stops at its first violation even if the first run went on
   * @return empty when the runs are equal as far as both went
   */
  public static Optional<ReplayDivergence> between(CompletedRun first, CompletedRun again) {
    List<Checkpoint> expected = first.checkpoints();
    List<Checkpoint> actual = again.checkpoints();
    boolean cutShort = first.keepGoing() && !again.result().violations().isEmpty();
    // The last checkpoint of a run is its end, which the first run does not have if it went on.
    int compared = Math.min(expected.size(), actual.size() - (cutShort ? 1 : 0));
    Checkpoint same = new Checkpoint(0, 0, 0);
    for (int i = 0; i < compared; i++) {
      if (!expected.get(i).equals(actual.get(i))) {
        return Optional.of(new ReplayDivergence(same, expected.get(i)));
      }
      same = expected.get(i);
    }
    if (agreeOnViolation(first.result().violations(), again.result().violations())) {
      return Optional.empty();
    }
    // An invariant with static state leaves the fingerprints equal, so the place is unknown.
    return Optional.of(
        compared < expected.size()
            ? new ReplayDivergence(same, expected.get(compared))
            : new ReplayDivergence(new Checkpoint(0, 0, 0), same));
  }

  private static boolean agreeOnViolation(List<Violation> first, List<Violation> again) {
    if (again.isEmpty()) {
      return first.isEmpty();
    }
    Violation found = again.getFirst();
    return first.stream()
        .anyMatch(other -> other.check().equals(found.check()) && other.event() == found.event());
  }
}
