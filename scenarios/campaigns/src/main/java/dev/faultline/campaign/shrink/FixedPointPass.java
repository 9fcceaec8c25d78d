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
    ScenarioWithResult before;
    do {
      before = smallest;
      for (ShrinkPass pass : passes) {
        // A pass builds its candidates first, which for a long run can exhaust the memory.
        if (runner.isExhausted()) {
          return smallest;
        }
        smallest = runner.apply(pass, smallest);
      }
    } while (!smallest.scenario().equals(before.scenario()) && !runner.isExhausted());
    return smallest;
  }
}
