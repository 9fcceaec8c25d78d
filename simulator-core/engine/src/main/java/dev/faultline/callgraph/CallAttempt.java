package dev.faultline.callgraph;

/** A silent fact which says that a caller has sent an attempt of a call. */
public interface CallAttempt {
  /** Returns an index of {@link CallGraph#edges}. */
  int edge();
}
