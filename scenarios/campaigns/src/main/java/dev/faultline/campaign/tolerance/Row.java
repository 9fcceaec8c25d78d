package dev.faultline.campaign.tolerance;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The test results for one assumption of a fault budget: one row of the tolerance table.
 *
 * @param inside the results under the worst tolerated condition, if there is one
 * @param beyond the results under the mildest condition that is not tolerated, if there is one
 */
public record Row(Assumption assumption, Optional<Cell> inside, Optional<Cell> beyond) {
  /** Returns the results on the sides of the limit that were tested. */
  public Stream<Cell> cells() {
    return Stream.concat(inside.stream(), beyond.stream());
  }
}
