package dev.faultline.campaign.shrink;

/** One strategy for shrinking a failing scenario. */
interface Pass {
  /** Returns the smallest sample that this pass finds; the given one if it finds none. */
  Sample shrink(Sample sample, CandidateRunner runner);
}
