package dev.faultline.campaign.shrink;

import java.util.List;

/** Repeats a sequence of shrinking passes until none of them changes the scenario. */
record FixedPointPass(List<Pass> passes) implements Pass {
  FixedPointPass {
    passes = List.copyOf(passes);
  }

  static FixedPointPass of(Pass... passes) {
    return new FixedPointPass(List.of(passes));
  }

  @Override
  public Sample shrink(Sample sample, CandidateRunner runner) {
    Sample smallest = sample;
    Sample before;
    do {
      before = smallest;
      for (Pass pass : passes) {
        smallest = pass.shrink(smallest, runner);
      }
    } while (!smallest.scenario().equals(before.scenario()) && !runner.isExhausted());
    return smallest;
  }
}
