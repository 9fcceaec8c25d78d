package dev.faultline.consistency;

import dev.faultline.values.BinarySearch;
import java.util.List;

/**
 * The ways in which a value can have been written. There is at most one if values are unique.
 *
 * @param all ordered by {@link WritesObservedByRead#invoked}
 * @param complete false if there were too many to list
 */
record CandidateWrites(List<WritesObservedByRead> all, boolean complete) {
  static final CandidateWrites NONE = new CandidateWrites(List.of(), true);

  boolean isImpossible() {
    return complete && all.isEmpty();
  }

  boolean isUnique() {
    return complete && all.size() == 1;
  }

  /** Returns those whose updates had all been invoked by a time. */
  List<WritesObservedByRead> invokedBy(long time) {
    return all.subList(0, BinarySearch.countWhile(all, sources -> sources.invoked() <= time));
  }
}
