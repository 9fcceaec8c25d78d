package dev.faultline.service;

public sealed interface DecisionResult {
  /** The result of a proposal: the value decided for the key, which may be another client's. */
  record Decided(String value) implements DecisionResult {}
}
