package dev.faultline.explore.search;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Follows a search, on the thread that runs it. */
public interface SearchListener {
  SearchListener NONE = new SearchListener() {};

  /**
   * Is called every few thousand states.
   *
   * @param depth the length up to which all paths have been checked
   */
  default void progress(long states, int depth, long bytes) {}

  default boolean isCancelled() {
    return false;
  }

  /**
   * Returns what receives the snapshots of the nodes in each state. That slows a search down a lot.
   */
  default Optional<Consumer<List<Optional<Record>>>> viewVisitor() {
    return Optional.empty();
  }
}
