package dev.faultline.campaign.shrink;

/** One strategy for shrinking a failing scenario. */
interface ShrinkPass {
  /**
   * Returns the smallest failing scenario that this pass finds, with its result; the given one if
   * it finds none smaller.
   */
  ScenarioWithResult shrink(ScenarioWithResult sample, CandidateRunner runner);
}
