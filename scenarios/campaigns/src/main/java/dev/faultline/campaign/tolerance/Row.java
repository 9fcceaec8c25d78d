package dev.faultline.campaign.tolerance;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The results for one assumption.
 *
 * @param inside the trials inside the bound, if there is an inside
 * @param beyond the trials just beyond it, if there is a beyond
 */
public record Row(Assumption assumption, Optional<Cell> inside, Optional<Cell> beyond) {
  /** Returns the cells that are present. */
  public Stream<Cell> cells() {
    return Stream.concat(inside.stream(), beyond.stream());
  }
}
