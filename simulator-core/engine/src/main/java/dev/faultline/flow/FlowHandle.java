package dev.faultline.flow;

/** A transfer or computation that has been started. */
public interface FlowHandle {
  /** Returns the completed fraction, from 0 to 1. */
  double progress();

  /** Frees its resources; no callback runs afterwards. Does nothing after a callback has run. */
  void cancel();
}
