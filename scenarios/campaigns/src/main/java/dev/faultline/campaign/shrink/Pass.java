package dev.faultline.campaign.shrink;

/** One strategy for shrinking a failing scenario. */
interface Pass {
  /**
   * Returns the smallest failing scenario that this pass finds, with its result; the given one if
   * it finds none smaller.
   */
  Sample shrink(Sample sample, CandidateRunner runner);
}
