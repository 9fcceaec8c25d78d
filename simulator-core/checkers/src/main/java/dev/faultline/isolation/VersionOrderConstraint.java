package dev.faultline.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The proposition that one version of a key precedes another, with its state in a search. */
final class VersionOrderConstraint {
  final KeyVersion earlier;
  final KeyVersion later;

  /** The orderings that were derived from this one while it was a decision. */
  final List<VersionOrderConstraint> consequences = new ArrayList<>(0);

  /** The decisions on which it rests, which is itself for a decision; null unless it is assumed. */
  @Nullable Set<VersionOrderConstraint> decisions;

  /** When it was last decided. */
  long sequence;

  boolean hasEdges;

  VersionOrderConstraint(KeyVersion earlier, KeyVersion later) {
    this.earlier = earlier;
    this.later = later;
  }
}
