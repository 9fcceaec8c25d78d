package dev.faultline.reports.story;

import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Follows causal chains backwards through a run. */
public final class CausalChainWalker {
  /** Most causal chains have under 30 events, and causes further back explain little. */
  private static final int MAX_LENGTH = 60;

  CausalChainWalker() {}

  /** Returns an event and the chain of events that caused it. */
  public static SortedSet<Long> of(Recording recording, long event) {
    SortedSet<Long> chain = new TreeSet<>();
    Optional<Step> step = recording.step(event);
    while (step.isPresent() && chain.size() < MAX_LENGTH) {
      chain.add(step.get().event());
      step = recording.step(step.get().cause());
    }
    return chain;
  }
}
