package dev.faultline.campaign.shrink;

/** One strategy for shrinking a failing scenario. */
interface ShrinkPass {
  /** Returns the smallest failing scenario that this pass finds, which may be the given one. */
  ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner);
}
