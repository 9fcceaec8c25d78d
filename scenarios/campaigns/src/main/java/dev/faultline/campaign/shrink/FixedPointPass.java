package dev.faultline.campaign.shrink;

import java.util.List;

/** Repeats a sequence of shrinking passes until none of them changes the scenario. */
record FixedPointPass(List<ShrinkPass> passes) implements ShrinkPass {
  FixedPointPass {
    passes = List.copyOf(passes);
  }

  static FixedPointPass of(ShrinkPass... passes) {
    return new FixedPointPass(List.of(passes));
  }

  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    ScenarioWithResult smallest = sample;
    int unchanged = 0;
    // A pass builds its candidates first, which for a long run can exhaust the memory.
    for (int i = 0; unchanged < passes.size() && !runner.isExhausted(); i++) {
      ScenarioWithResult next = runner.apply(passes.get(i % passes.size()), smallest);
      unchanged = next.scenario().equals(smallest.scenario()) ? unchanged + 1 : 0;
      smallest = next;
    }
    return smallest;
  }
}
